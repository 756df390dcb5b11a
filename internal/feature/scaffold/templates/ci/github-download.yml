    steps:
      - name: Download atelier
        env:
          ATELIER_RELEASE: __RELEASE__
          ATELIER_TOKEN: ${{ secrets.ATELIER_TOKEN }} # only for a private release
        run: |
          # include download.sh
          echo "$bin" >> "$GITHUB_PATH"
