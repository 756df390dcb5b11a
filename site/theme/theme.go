// Package theme contains the look of a site: the HTML templates in templates/, and the styles, scripts, and fonts in
// assets/. Both folders are embedded in the program. Package pages computes the data for the templates.
package theme

import (
	"embed"
	"html/template"
	"io/fs"
	"path"
	"slices"
	"strings"
)

//go:embed templates
var templateFiles embed.FS

//go:embed assets
var assetFiles embed.FS

// DiagramScript is the asset that draws diagrams. Only pages with a diagram load it, and it loads Mermaid.
const DiagramScript = "diagrams.js"

// Templates are the parsed templates of a site.
type Templates struct {
	// Shared has the layout and the parts in templates/*.html.
	Shared *template.Template
	// Pages has a copy of Shared for each templates/pages/NAME.html, by NAME. That file fills the layout's blocks.
	Pages map[string]*template.Template
}

// ParseTemplates parses all templates. It panics if a template calls a function that funcs doesn't have.
func ParseTemplates(funcs template.FuncMap) Templates {
	shared := template.Must(template.New("").Funcs(funcs).ParseFS(templateFiles, "templates/*.html"))
	pages := map[string]*template.Template{}
	files, _ := fs.Glob(templateFiles, "templates/pages/*.html") // the pattern is valid
	for _, file := range files {
		name := strings.TrimSuffix(path.Base(file), ".html")
		page := template.Must(shared.Clone())
		pages[name] = template.Must(page.ParseFS(templateFiles, file))
	}
	return Templates{Shared: shared, Pages: pages}
}

// Assets returns the paths of the built-in files in a site, such as "assets/style.css". Mermaid is large,
// so it is included only if the site has diagrams.
func Assets(diagrams bool) []string {
	names, _ := fs.Glob(assetFiles, "assets/*") // the pattern is valid
	if diagrams {
		return names
	}
	return slices.DeleteFunc(names, func(name string) bool { return strings.Contains(name, "mermaid") })
}

// Asset returns the content of a built-in file. For other paths, ok is false.
func Asset(name string) (content []byte, ok bool) {
	content, err := assetFiles.ReadFile(name)
	return content, err == nil
}
