# Publishes a release for each tag such as v1.2.3. GitHub and Gitea both run this file.
name: release
on:
  push:
    tags: ["v[0-9]*"]
permissions:
  contents: write
jobs:
  release:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-go@d35c59abb061a4a6fb18e82ac0862c26744d6ab5 # v5.5.0
        with:
          go-version: stable
          cache: false # another workflow could have written it
      - name: Install GoReleaser
        run: go install github.com/goreleaser/goreleaser/v2@v2.11.2
      - name: Publish the release
        run: .ci/release
        env:
          RELEASE_TOKEN: ${{ github.token }}
