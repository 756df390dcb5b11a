release=${ATELIER_RELEASE:?set it in this file to the URL of a release}
archive=atelier_$(uname -s)_$(uname -m).tar.gz
bin=$(mktemp -d)
for file in checksums.txt "$archive"; do
  case ${ATELIER_TOKEN:+private:}$release in
    private:https://github.com/*) # GitHub serves private files only through its API
      GH_TOKEN=$ATELIER_TOKEN gh release download "${release##*/}" -R "${release%/releases/*}" -p "$file" -D "$bin" ;;
    *) # curl doesn't send the token to another host
      curl -fsSL --retry 3 ${ATELIER_TOKEN:+-H "Authorization: Bearer $ATELIER_TOKEN"} -o "$bin/$file" "$release/$file" ;;
  esac
done
(cd "$bin" && grep "[ *]$archive\$" checksums.txt | sha256sum -c - && tar -xzf "$archive" atelier) || exit 1
