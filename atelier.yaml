# yaml-language-server: $schema=docs/schema/config.schema.json
pages: [PERSONAS.md, docs/**/*.md]
ignores:
  - rule: manifest/unlisted-document
    paths: docs/**
    reason: the manifest lists the principles, not the manual
  - rule: link/dangling
    paths: docs/**
    reason: examples name files that the reader creates; TestDocsLinks checks the real links
