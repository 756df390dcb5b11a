# Publishes the site on GitLab Pages after each push to the default branch.
# Append these lines to .gitlab/atelier.yml.
pages:
  extends: .atelier
  stage: deploy # must be one of your stages
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  script:
    - atelier build --strict --color always --site-url "$CI_PAGES_URL" --output public
  artifacts:
    paths: [public]
