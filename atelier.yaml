# yaml-language-server: $schema=docs/schema/config.schema.json
# These files belong to the program. The manual in docs/ is a site of its own.
exclude: [CHANGELOG.md, CONTRIBUTING.md, README.md, cmd/**, docs/**, editors/**, internal/**, site/**, tools/**]
# With change/weakened-check as an error, a pull request fails if it makes
# atelier check less. That includes a change of these settings or of a date, a
# new ignore comment, baseline entry, or acknowledged link, and a domain's first
# "paths". If you want such a change, an administrator can merge it.
severity:
  change/weakened-check: error
  # Our corpus has all optional parts of the format.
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
