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
# include github-__METHOD__.yml
# include github-check.yml
