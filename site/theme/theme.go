// Package theme contains the look of a site: the HTML templates in templates/, and the styles, scripts, and fonts in
// assets/. Both folders are embedded in the program. Package pages computes the data for the templates.
package theme

import (
	"embed"
	"html/template"
	"io/fs"
	"slices"
	"strings"
)

//go:embed templates/*.html
var templateFiles embed.FS

//go:embed assets
var assetFiles embed.FS

// DiagramScript is the path of the script that draws diagrams. Only pages with a diagram load it.
const DiagramScript = "assets/mermaid.min.js"

// Templates parses all templates. It panics if a template calls a function that funcs doesn't have.
func Templates(funcs template.FuncMap) *template.Template {
	return template.Must(template.New("").Funcs(funcs).ParseFS(templateFiles, "templates/*.html"))
}

// Assets returns the paths of the built-in files in a site, such as "assets/style.css". The diagram script is large,
// so it is included only if the site has diagrams.
func Assets(diagrams bool) []string {
	names, _ := fs.Glob(assetFiles, "assets/*") // the pattern is valid
	if diagrams {
		return names
	}
	return slices.DeleteFunc(names, func(name string) bool { return strings.Contains(name, "mermaid") })
}

// Asset returns the content of a built-in file. For other paths, ok is false.
func Asset(path string) (content []byte, ok bool) {
	content, err := assetFiles.ReadFile(path)
	return content, err == nil
}
