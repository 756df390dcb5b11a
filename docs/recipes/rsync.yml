      # Copies the site to a web server after each push to the default branch. The runner needs rsync.
      # Append these steps to atelier.yml, set TARGET, and add the two secrets.
      - name: Build the site
        if: github.event_name == 'push'
        run: atelier build --strict --color always --output "$RUNNER_TEMP/site"
      - name: Upload the site
        if: github.event_name == 'push'
        run: |
          cd "$RUNNER_TEMP"
          trap 'rm -f key' EXIT
          (umask 077 && printf '%s\n' "$KEY" > key && printf '%s\n' "$HOST_KEY" > known_hosts)
          rsync -r --delete -e 'ssh -i key -o UserKnownHostsFile=known_hosts' site/ "$TARGET"
        env:
          TARGET: deploy@example.org:/var/www/principles/ # rsync deletes all other files in this folder
          KEY: ${{ secrets.SITE_SSH_KEY }} # a private key that can log in there
          HOST_KEY: ${{ secrets.SITE_HOST_KEY }} # the output of ssh-keyscan for the server
