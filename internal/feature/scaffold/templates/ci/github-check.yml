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
