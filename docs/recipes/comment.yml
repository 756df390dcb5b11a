      # Posts the checklist on each new pull request, on GitHub or Gitea. Pull requests from forks get no comment.
      # Append these steps to atelier.yml, and add "pull-requests: write" to its permissions.
      - name: Export the checklist
        id: checklist
        if: always() && github.event.action == 'opened' && github.event.pull_request.head.repo.full_name == github.repository
        run: atelier review export --since "origin/$GITHUB_BASE_REF" --format github --output "$RUNNER_TEMP/checklist.md"
      - name: Post the checklist
        if: always() && steps.checklist.outcome == 'success'
        run: |
          jq -Rs '{body: .}' "$RUNNER_TEMP/checklist.md" |
            curl -fsS -o /dev/null -H "Authorization: Bearer $TOKEN" -H "Content-Type: application/json" --data-binary @- \
              "$GITHUB_API_URL/repos/$GITHUB_REPOSITORY/issues/$NUMBER/comments"
        env:
          TOKEN: ${{ github.token }}
          NUMBER: ${{ github.event.pull_request.number }}
