severity:
  # Require the parts of the format that are optional by default. To relax a
  # check rule, remove its line.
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
