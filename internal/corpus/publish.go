package corpus

import (
	"bytes"
	"crypto/sha256"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
	"sync"

	"atelier/internal/config"
	"atelier/internal/source"
)

// published lists the extensions of linked files that the site copies. Of these, only SVG can run
// scripts, so its content is checked. Unknown types are unsafe: browsers may treat them as HTML.
var published = []string{
	"png", "jpg", "jpeg", "gif", "webp", "avif", "apng", "bmp", "ico", "svg", "tif", "tiff",
	"pdf", "txt", "csv", "tsv", "json", "yaml", "yml",
	"woff", "woff2", "ttf", "otf",
	"mp3", "m4a", "ogg", "oga", "opus", "wav", "flac", "mp4", "m4v", "mov", "webm", "ogv",
	"zip", "gz", "tgz", "bz2", "xz", "zst", "7z", "tar",
	"docx", "xlsx", "pptx", "odt", "ods", "odp", "epub",
}

// MaxAssetSize is the size in bytes of the largest file that the site copies. GitHub
// refuses larger files, too.
const MaxAssetSize = 100 << 20

// maxDrawing is the size in bytes of the largest SVG file whose content is checked.
const maxDrawing = 16 << 20

// unread returns the reason why a path is never read, regardless of collections, or "".
func unread(cfg *config.Config, name string) string {
	if config.Hidden(name) {
		return "it is hidden or in a hidden folder"
	}
	for dir := path.Dir(name); dir != "." && dir != "/"; dir = path.Dir(dir) {
		if Skips(cfg, dir) {
			return fmt.Sprintf("atelier skips folders named “%s”", path.Base(dir))
		}
	}
	switch {
	case config.Match(cfg.Ignore, name):
		return "the configuration ignores it"
	case cfg.Excluded(name):
		return "git ignores it"
	}
	return ""
}

// unpublished returns the reason why the site doesn't copy an asset, or "".
func (t *tree) unpublished(cfg *config.Config, name string) string {
	t.mu.Lock()
	defer t.mu.Unlock()
	why, known := t.uncopied[name]
	if !known {
		why = t.judgeAsset(cfg, name)
		t.uncopied[name] = why
	}
	return why
}

func (t *tree) judgeAsset(cfg *config.Config, name string) string {
	if why := unread(cfg, name); why != "" {
		return why
	}
	ending := strings.ToLower(strings.TrimPrefix(path.Ext(name), "."))
	switch {
	case ending == "":
		return "files without an extension are never published"
	case !slices.Contains(published, ending):
		return fmt.Sprintf(".%s files are never published", ending)
	}
	_, err := source.StatFile(t.fsys, name, MaxAssetSize)
	if err == nil && ending == "svg" {
		var content []byte
		if content, err = source.ReadFile(t.fsys, name, maxDrawing); err == nil {
			return t.drawings.fault(content)
		}
	}
	var tooLarge *source.TooLarge
	switch {
	case errors.As(err, &tooLarge):
		return fmt.Sprintf("it is larger than %d MiB", tooLarge.Limit>>20)
	case err != nil:
		return unreadable(name, err).Problems[0].Message
	}
	return ""
}

// drawings caches the results of SVG checks by content, across loads.
type drawings struct{ checked sync.Map }

func (d *drawings) fault(content []byte) string {
	key := sha256.Sum256(content)
	if known, ok := d.checked.Load(key); ok {
		return known.(string)
	}
	fault := ""
	if err := inert(content); err != nil {
		fault = err.Error()
	}
	d.checked.Store(key, fault)
	return fault
}

// active lists the SVG and HTML elements that run scripts or load pages.
var active = []string{"script", "handler", "listener", "iframe", "frame", "object", "embed", "applet", "link", "meta", "base", "form", "portal"}

// inert returns an error if an SVG file could run a script in a browser.
func inert(content []byte) error {
	decoder := xml.NewDecoder(bytes.NewReader(content))
	for {
		token, err := decoder.RawToken()
		switch token := token.(type) {
		case xml.StartElement:
			name := strings.ToLower(token.Name.Local)
			if slices.Contains(active, name) {
				return fmt.Errorf("it contains the <%s> element, which can run scripts", name)
			}
			for _, a := range token.Attr {
				if strings.HasPrefix(strings.ToLower(a.Name.Local), "on") || runs(a.Value) || name != "image" && refers[strings.ToLower(a.Name.Local)] && embedsXML(a.Value) {
					return fmt.Errorf("its “%s” attribute can run scripts", a.Name.Local)
				}
			}
		case xml.ProcInst:
			if token.Target != "xml" {
				return fmt.Errorf("it contains the <?%s> processing instruction, which can run scripts", token.Target)
			}
		case xml.Directive:
			if bytes.ContainsAny(token, "[") {
				return errors.New("its DOCTYPE defines entities, which can hide scripts")
			}
		}
		if err == io.EOF {
			return nil
		}
		if err != nil {
			return errors.New("it isn't valid XML, so atelier can't check it for scripts")
		}
	}
}

// refers lists the attributes that can set an element's URL.
var refers = map[string]bool{"href": true, "to": true, "from": true, "by": true, "values": true}

// embedsXML reports whether a value has a data URL with XML. That is safe in <image>, but not in
// <use>.
func embedsXML(value string) bool {
	_, data, found := strings.Cut(squeezed(value), "data:")
	return found && strings.Contains(data, "xml")
}

// runs reports whether a value has an address that runs a script. Browsers ignore
// spaces and control characters in a scheme.
func runs(value string) bool {
	value = squeezed(value)
	return strings.Contains(value, "javascript:") || strings.Contains(value, "vbscript:") || strings.Contains(value, "data:text/html")
}

func squeezed(value string) string { return keepLower(value, func(r rune) bool { return r > ' ' }) }
