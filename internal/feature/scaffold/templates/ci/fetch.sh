url=${ATELIER_REPOSITORY:?set it in this file to the URL of your copy of atelier}
commit=${ATELIER_COMMIT:?set it in this file to the full hash of a commit of atelier}
fail() { echo "can't fetch atelier: $1" >&2; exit 1; }
echo "$commit" | grep -Eqx '[0-9a-f]{40}' || fail "ATELIER_COMMIT must be a full hash, as git rev-parse HEAD prints it"
# git asks this helper only for the host of the URL. It reads the token from the environment, and nothing stores it.
helper="!f() { echo username=oauth2; echo \"password=\$ATELIER_TOKEN\"; }; f"
host=$(echo "$url" | cut -d/ -f1-3)
git init --quiet "$src"
GIT_TERMINAL_PROMPT=0 git -C "$src" -c credential.helper= -c "credential.$host.helper=$helper" \
  fetch --quiet --depth 1 "$url" "$commit" ||
  fail "push the commit $commit to $url; a private copy also needs ATELIER_TOKEN"
unset ATELIER_TOKEN
git -C "$src" checkout --quiet --detach "$commit"
