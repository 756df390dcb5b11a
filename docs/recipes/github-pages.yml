      # Publishes the site on GitHub Pages after each push to the default branch. Append these lines to atelier.yml,
      # after any other steps. Set site.baseURL, and choose "GitHub Actions" as the source in the Pages settings.
      - name: Build the site
        if: github.event_name == 'push'
        run: atelier build --strict --color always --output _site
      - uses: actions/upload-pages-artifact@56afc609e74202658d3ffba0e8f6dda462b719fa # v3.0.1
        if: github.event_name == 'push'
        with:
          path: _site
  publish:
    needs: check
    if: github.event_name == 'push'
    runs-on: ubuntu-latest
    timeout-minutes: 10
    concurrency: pages
    permissions:
      pages: write
      id-token: write
    environment: github-pages
    steps:
      - uses: actions/deploy-pages@d6db90164ac5ed86f2b6aed7e0febac5b3c0c03e # v4.0.5
