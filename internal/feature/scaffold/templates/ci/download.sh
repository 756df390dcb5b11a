release=${ATELIER_RELEASE:?set it in this file to the URL of a release}
archive=atelier_$(uname -s)_$(uname -m).tar.gz
bin=$(mktemp -d)
fail() { echo "can't install atelier: check ATELIER_RELEASE; a private release needs ATELIER_TOKEN" >&2; exit 1; }
for file in checksums.txt "$archive"; do
  case ${ATELIER_TOKEN:+private:}$release in
    private:https://github.com/*) # GitHub serves private files only through its API
      GH_TOKEN=$ATELIER_TOKEN gh release download "${release##*/}" -R "${release%/releases/*}" -p "$file" -D "$bin" ;;
    *) # the pipe hides the token from ps, and curl doesn't send it to another host
      echo "${ATELIER_TOKEN:+Authorization: Bearer $ATELIER_TOKEN}" |
        curl -fsSL --retry 3 -H @- -o "$bin/$file" "$release/$file" ;;
  esac || fail
done
(cd "$bin" && grep "[ *]$archive\$" checksums.txt | sha256sum -c - && tar -xzf "$archive" atelier) || fail
