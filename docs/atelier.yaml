# yaml-language-server: $schema=schema/config.schema.json
# The manual is a site of its own: atelier build -C docs
site:
  title: atelier
  nav:
    - README.md
    - Start:
        - install.md
        - tutorial.md
        - existing-corpus.md
        - concepts.md
    - Guides:
        - check.md
        - ci.md
        - protection.md
        - milestones.md
        - editors.md
        - traces.md
        - rename.md
        - review.md
        - coding-agents.md
        - publish.md
        - replace-corpus.md
    - Reference:
        - commands.md
        - settings.md
        - format.md
        - rules
    - For contributors:
        - architecture.md
        - benchmark.md
