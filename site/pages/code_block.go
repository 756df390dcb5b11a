package pages

import (
	"html/template"
	"strings"

	"atelier/internal/parse"
	"atelier/site/catalog"
	"atelier/site/markdown"
	"atelier/site/markup"
)

// CodeBlock implements [markdown.Page].
func (p *placement) CodeBlock(language, code string) template.HTML {
	var w markup.Writer
	if language == parse.DiagramLanguage { // without JavaScript, readers see the source of the diagram
		w.Start("figure", markup.Class("code diagram"))
		w.Element("pre", code, markdown.Scrollable("", "Diagram")...)
		w.Append("</figure>\n")
		return w.HTML()
	}
	name := languageName(language)
	w.Append(`<figure class="code"><figcaption>`)
	w.Text(name)
	w.Append(`<button type="button" class="tool js-only" data-copy="code"><span>Copy</span></button></figcaption>`)
	w.Start("pre", markdown.Scrollable("", strings.TrimSpace(name+" example"))...)
	w.Append("<code>" + p.s.options.Highlighter.HTML(language, code) + "</code></pre></figure>\n")
	return w.HTML()
}

// languageName returns the display name of a language.
func languageName(language string) string {
	if name, ok := languageNames[strings.ToLower(language)]; ok {
		return name
	}
	return catalog.UpperFirst(language)
}

var languageNames = map[string]string{
	"": "", "text": "", "txt": "", "plain": "",
	"go": "Go", "js": "JavaScript", "javascript": "JavaScript", "ts": "TypeScript", "typescript": "TypeScript",
	"py": "Python", "sh": "Shell", "bash": "Shell", "console": "Shell", "sql": "SQL",
	"json": "JSON", "yaml": "YAML", "yml": "YAML", "html": "HTML", "css": "CSS", "http": "HTTP", "toml": "TOML",
	"xml": "XML", "jsx": "JSX", "tsx": "TSX", "pycon": "Python", "rb": "Ruby", "rs": "Rust", "erb": "ERB",
	"scss": "SCSS", "cpp": "C++", "csharp": "C#", "php": "PHP",
}
