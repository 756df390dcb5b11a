      - name: Fetch atelier
        env:
          ATELIER_REPOSITORY: "" # fill in: https://HOST/OWNER/atelier.git
          ATELIER_COMMIT: __COMMIT__
          ATELIER_TOKEN: ${{ secrets.ATELIER_TOKEN }} # only for a private copy
        run: |
          src=$RUNNER_TEMP/atelier
          # include fetch.sh
      - uses: actions/setup-go@d35c59abb061a4a6fb18e82ac0862c26744d6ab5 # v5.5.0
        with:
          go-version-file: ${{ runner.temp }}/atelier/go.mod
          cache: false # its key would have to come from the checkout
      - name: Build atelier # outside the checkout, so that a pull request can't change the program
        run: |
          cd "$RUNNER_TEMP/atelier"
          GOWORK=off CGO_ENABLED=0 go build -trimpath -o "$RUNNER_TEMP/atelier-bin/" ./cmd/atelier
          echo "$RUNNER_TEMP/atelier-bin" >> "$GITHUB_PATH"
