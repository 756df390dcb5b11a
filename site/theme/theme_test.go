package theme

import (
	"bytes"
	"compress/gzip"
	"path"
	"slices"
	"testing"
)

// TestSharedAssetsStaySmall limits the styles, the script, and the fonts that any page may load.
func TestSharedAssetsStaySmall(t *testing.T) {
	const limit = 120_000 // bytes with gzip
	var compressed bytes.Buffer
	for _, name := range Assets(false) {
		if name != "assets/site.js" && !slices.Contains([]string{".css", ".woff2"}, path.Ext(name)) {
			continue
		}
		content, _ := Asset(name)
		w := gzip.NewWriter(&compressed)
		if _, err := w.Write(content); err != nil {
			t.Fatal(err)
		}
		if err := w.Close(); err != nil {
			t.Fatal(err)
		}
	}
	t.Logf("%d bytes", compressed.Len())
	if compressed.Len() > limit {
		t.Errorf("the shared assets have %d bytes with gzip, want at most %d", compressed.Len(), limit)
	}
}
