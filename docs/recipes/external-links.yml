# Checks links to other websites once a week with lychee. atelier doesn't fetch them.
#
# Don't make this a required check: an outage of another site would block your pull requests.
# To skip a URL, add a regular expression for it to .lycheeignore.
name: external links
on:
  schedule:
    - cron: "17 5 * * 1" # Mondays at 05:17 UTC
  workflow_dispatch:
permissions:
  contents: read
jobs:
  lychee:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          persist-credentials: false
      - uses: lycheeverse/lychee-action@82202e5e9c2f4ef1a55a3d02563e1cb6041e5332 # v2.4.1
        with:
          # Status 429 means that the site limits requests, not that the link is broken.
          args: >-
            --no-progress --scheme https --scheme http --exclude-all-private
            --accept 200..=299,429 --root-dir "${{ github.workspace }}" './**/*.md'
          fail: true
