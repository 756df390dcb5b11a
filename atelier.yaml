# yaml-language-server: $schema=docs/schema/config.schema.json
# These files belong to the program. The manual in docs/ is a site of its own.
exclude: [CHANGELOG.md, CONTRIBUTING.md, README.md, cmd/**, docs/**, editors/**, internal/**, site/**, tools/**]
# Our corpus has all optional parts of the format.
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
