# include gitlab-__METHOD__.yml

# Finds mistakes in the documents, and shows them in the merge request.
atelier:
  extends: .atelier
  stage: test # must be one of your stages
  script:
    # A branch is compared with its target. The default branch and tags are checked in full.
    - |
      if [ -z "$CI_COMMIT_TAG" ] && [ "$CI_COMMIT_BRANCH" != "$CI_DEFAULT_BRANCH" ]; then
        git fetch --quiet origin "refs/heads/${CI_MERGE_REQUEST_TARGET_BRANCH_NAME:-$CI_DEFAULT_BRANCH}"
        since=FETCH_HEAD
      fi
    - __CHECK__ --color always --output gitlab=atelier.json ${since:+--since "$since"}
  artifacts:
    when: always
    reports:
      codequality: atelier.json
