# Builds atelier outside the checkout, so that a merge request can't change the program. It has no cache, because
# GitLab keeps caches in the checkout. A job that runs atelier extends this one.
.atelier:
  image: golang:1.26
  inherit:
    default: [tags]
  environment: # for a private copy, limit the variable ATELIER_TOKEN to this environment
    name: atelier
    action: prepare
  variables:
    ATELIER_REPOSITORY: "" # fill in: https://HOST/OWNER/atelier.git
    ATELIER_COMMIT: __COMMIT__
    GIT_DEPTH: 0 # for --since
  before_script:
    - |
      src=$(mktemp -d)
      # include fetch.sh
      bin=$(mktemp -d)
      (cd "$src" && GOWORK=off CGO_ENABLED=0 go build -trimpath -o "$bin/" ./cmd/atelier) || exit 1
      export PATH="$bin:$PATH"
