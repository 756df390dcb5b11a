package corpus

import "testing"

// TestInert checks which drawings could run a script when somebody opens them.
func TestInert(t *testing.T) {
	svg := func(inner string) string {
		return `<svg xmlns="http://www.w3.org/2000/svg" xmlns:xlink="http://www.w3.org/1999/xlink">` + inner + `</svg>`
	}
	for _, text := range []string{
		svg(`<text x="1">once = “on x=1” javascript</text>`), `<?xml version="1.0" encoding="UTF-8"?><!DOCTYPE svg PUBLIC "-//W3C//DTD SVG 1.1//EN" "x.dtd">` + svg(`<a xlink:href="https://example.org/"><path d="M0"/></a>`),
		svg(`<style>a { color: red }</style><foreignObject><div xmlns="http://www.w3.org/1999/xhtml">A &amp; B&#160;C</div></foreignObject>`),
		svg(`<image href="data:image/png;base64,AAAA"/>`), svg(`<image href="data:image/svg+xml;base64,AAAA"/>`), svg(`<use href="#a"/>`),
	} {
		if err := inert([]byte(text)); err != nil {
			t.Errorf("%s: %v", text, err)
		}
	}
	for _, text := range []string{
		svg(`<script>alert(1)</script>`), svg(`<s:script xmlns:s="http://www.w3.org/2000/svg" href="data:,alert(1)"/>`), svg(`<SCRIPT/>`),
		svg(`<g onload="alert(1)"/>`), svg(`<a href="java&#10;script:alert(1)">x</a>`), svg(`<a xlink:href=" JavaScript&#58;alert(1)">x</a>`),
		svg(`<a><animate attributeName="href" values="#;javascript:alert(1)"/></a>`), svg(`<foreignObject><iframe srcdoc="x"/></foreignObject>`),
		svg(`<use href="data:image/svg+xml;base64,AAAA#a"/>`), svg(`<use href="#a"><set attributeName="href" to="data:image/svg+xml,x"/></use>`),
		`<?xml-stylesheet href="x.xsl" type="text/xsl"?>` + svg(""), `<!DOCTYPE svg [<!ENTITY a "<script>alert(1)</script>">]>` + svg("&a;"),
		`<html><body onload=alert(1)>`, "\xff\xfe<\x00s\x00v\x00g\x00>\x00", `<?xml version="1.0" encoding="UTF-7"?>` + svg("+ADw-script+AD4-"),
	} {
		if inert([]byte(text)) == nil {
			t.Errorf("%q is taken for inert", text)
		}
	}
}
