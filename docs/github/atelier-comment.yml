# Posts the items that atelier-review.yml saved as one comment, and updates it after each push.
#
# This workflow may write comments, so it runs no code and checks out no file of the pull request. A
# pull request can change what the other workflow saves: the items are hostile text, and the number
# of the pull request comes from the event.
name: atelier comment
on:
  workflow_run:
    workflows: [atelier review]
    types: [completed]
permissions:
  actions: read
  pull-requests: write
jobs:
  comment:
    if: github.event.workflow_run.event == 'pull_request' && github.event.workflow_run.conclusion == 'success'
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - uses: actions/download-artifact@d3f86a106a0bac45b974a628896c90dbdf5c8093 # v4.3.0
        with:
          name: atelier-items
          path: items
          run-id: ${{ github.event.workflow_run.id }}
          github-token: ${{ github.token }}
      - uses: actions/github-script@60a0d83039c74a4aee543508d2ffcb1c3799cdea # v7.0.1
        with:
          script: |
            const fs = require('fs')
            const run = context.payload.workflow_run
            const head = `${run.head_repository.owner.login}:${run.head_branch}`
            const { data: pulls } = await github.rest.pulls.list({ ...context.repo, state: 'open', head })
            const pull = pulls.find((p) => p.head.sha === run.head_sha)
            const saved = fs.lstatSync('items/items.json')
            if (!pull || !saved.isFile() || saved.size > 1000000) return

            // Text without links, mentions, and HTML, and code that can't leave its backticks.
            const text = (s) => String(s).replace(/www\./gi, ' ').replace(/[^\w .,;:'"()%+-]/g, ' ').slice(0, 300)
            const code = (s) => '`' + (String(s).replace(/[`\s]+/g, ' ').trim().slice(0, 150) || ' ') + '`'
            const items = JSON.parse(fs.readFileSync('items/items.json', 'utf8')).items.slice(0, 10).map((i) => [
              `- [ ] **${text(i.violation)}**`,
              `  - ${code(`${i.evidence.path}:${i.evidence.line}`)}: ${code(i.evidence.text)}`,
              `  - Look at ${text(i.evidence.look)}.`,
              `  - Breach: ${text(i.evidence.breach)}. Fine: ${text(i.evidence.fine)}.`,
              `  - ${code(i.id)}`,
            ].join('\n'))

            const marker = '<!-- atelier review -->'
            const issue = { ...context.repo, issue_number: pull.number }
            const comments = await github.paginate(github.rest.issues.listComments, issue)
            const old = comments.find((c) => c.user.login === 'github-actions[bot]' && c.body.startsWith(marker))
            const body = [marker, '### Rules to check in this change', ...items].join('\n')
            if (items.length === 0) {
              if (old) await github.rest.issues.deleteComment({ ...context.repo, comment_id: old.id })
            } else if (old) {
              await github.rest.issues.updateComment({ ...context.repo, comment_id: old.id, body })
            } else {
              await github.rest.issues.createComment({ ...issue, body })
            }
