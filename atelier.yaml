# yaml-language-server: $schema=docs/schema/config.schema.json
# These files belong to the program. If you replace README.md with your own, remove it from the list.
exclude: [CHANGELOG.md, CONTRIBUTING.md, README.md, cmd/**, editors/**, internal/**, site/**, tools/**]
# This block requires the optional parts of the format. If you replace the corpus, you may delete it.
severity:
  derivation/empty-section: error
  derivation/missing-header: error
  derivation/unused-principle: warning
  derivation/wrong-base: error
  principle/empty: error
  principle/malformed-heading: error
  table/invalid-cell: error
  trace/missing-sentence: error
  trace/missing-table: error
  trace/no-reason: error
  trace/order: warning
  violation/missing-table: error
  violation/uncovered-principle: error
ignores:
  - rule: link/dangling
    paths: docs/**
    reason: examples name files that the reader creates; TestDocsLinks checks the real links
site:
  nav:
    - docs/README.md
    - Start:
        - docs/install.md
        - docs/tutorial.md
        - docs/existing-corpus.md
        - docs/concepts.md
    - Guides:
        - docs/check.md
        - docs/ci.md
        - docs/editors.md
        - docs/bundled-corpus.md
        - docs/traces.md
        - docs/rename.md
        - docs/review.md
        - docs/coding-agents.md
        - docs/publish.md
    - Reference:
        - docs/commands.md
        - docs/settings.md
        - docs/format.md
        - docs/rules
    - For contributors:
        - docs/architecture.md
        - docs/benchmark.md
    - The principles:
        - ./*
