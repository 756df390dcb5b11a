      # Posts the checklist on each new pull request, on GitHub or Gitea. Pull requests from forks get no comment,
      # and neither do those to which no principle applies, such as a change of only documents.
      # Append these steps to atelier.yml, and add "pull-requests: write" to its permissions.
      - name: Export the checklist
        id: checklist
        if: >-
          (success() || steps.check.outcome == 'failure') && github.event.action == 'opened' &&
          github.event.pull_request.head.repo.full_name == github.repository
        run: atelier review export --since "origin/$GITHUB_BASE_REF" --format github --output "$RUNNER_TEMP/checklist.md"
      - name: Post the checklist
        if: always() && steps.checklist.outcome == 'success'
        run: |
          cd "$RUNNER_TEMP"
          if head -n 1 checklist.md | grep '^No principle applies'; then exit 0; fi
          jq -Rs '{body: .}' checklist.md > comment.json
          echo "Authorization: Bearer $TOKEN" | # the pipe hides the token from ps
            curl -fsS -o /dev/null -H @- -H "Content-Type: application/json" --data-binary @comment.json \
              "$GITHUB_API_URL/repos/$GITHUB_REPOSITORY/issues/$NUMBER/comments"
        env:
          TOKEN: ${{ github.token }}
          NUMBER: ${{ github.event.pull_request.number }}
