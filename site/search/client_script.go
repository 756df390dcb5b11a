package search

import (
	"bytes"
	"embed"
	"fmt"
	"sync"

	"github.com/tdewolff/minify/v2"
	"github.com/tdewolff/minify/v2/js"
)

//go:embed client/*.js
var clientFiles embed.FS

// Client returns the minified script that answers queries. Publish it as assets/search.js, and each shard as
// assets/search/NAME.js. Don't modify the result, because all calls share it.
func Client() ([]byte, error) { return bundleOnce() }

// WordsScript returns the script that splits a text into words and stems. The filter of the checklist uses it.
func WordsScript() []byte {
	content, _ := clientFiles.ReadFile("client/words.js") // embedded, so it can't fail
	return content
}

var bundleOnce = sync.OnceValues(bundle)

// bundle joins the files of the client in one function scope. Each file can use the names of earlier files.
func bundle() ([]byte, error) {
	code := bytes.NewBufferString(`(() => { "use strict";`)
	for _, name := range []string{"words", "shards", "spelling", "match", "rank", "box"} {
		content, err := clientFiles.ReadFile("client/" + name + ".js")
		if err != nil {
			return nil, err
		}
		code.Write(content)
	}
	code.WriteString("})();")
	var out bytes.Buffer
	if err := js.Minify(minify.New(), &out, code, nil); err != nil {
		return nil, fmt.Errorf("cannot minify the search script: %w", err)
	}
	return out.Bytes(), nil
}
