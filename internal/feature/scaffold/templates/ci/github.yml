# Finds mistakes in the documents. In a pull request, only new errors fail the job.
name: atelier
on:
  pull_request: # "edited" includes a new base. Don't skip other edits, because a skipped job counts as passed.
    types: [opened, synchronize, reopened, edited]
  merge_group:
  push:
    branches: [main] # your default branch
permissions:
  contents: read
jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
# include github-__METHOD__.yml
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          fetch-depth: 0 # for --since
          persist-credentials: false
      - name: Check the documents
        id: check
        env:
          QUEUE: ${{ github.event.merge_group.base_sha }} # the base in a merge queue
        run: |
          trap 'sleep 1' EXIT # otherwise, a runner in host mode can lose the end of a red log
          __CHECK__ --color always ${GITHUB_BASE_REF:+--since "origin/$GITHUB_BASE_REF"} ${QUEUE:+--since "$QUEUE"}
