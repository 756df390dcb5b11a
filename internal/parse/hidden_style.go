package parse

import (
	"regexp"
	"slices"
	"strings"

	"atelier/internal/base/plaintext"
)

// CSS has endless ways to hide an element, and these patterns know the usual ones. For any other, the element loses
// its style and its class. Its text is then as visible as on GitHub, which also removes both.

const (
	declarationStart = `(?:^|[;{,])`
	// nearZero matches a number below 0.2.
	nearZero = `-?(?:0+(?:\.[01]\d*)?|\.[01]\d*)(?:[^\d.]|$)`
)

// The patterns match declarations in lowercase, without spaces and quotes. In JSX, the names have no hyphens.
var (
	hidingDeclaration = regexp.MustCompile(`\\|` + declarationStart + `(?:` + strings.Join([]string{
		`display:(?:none|var)`,
		`(?:content-?)?visibility:(?:hidden|collapse|var)`,
		`(?:fill-?)?opacity:(?:var|calc|\d%|` + nearZero + `)`,
		`filter:[^;]*opacity\(` + nearZero,
		`font(?:-?size)?:(?:[0-3](?:\.\d+)?p[xt]|1?\d%|` + nearZero + `)`,
		`(?:scale|zoom):` + nearZero,
		`transform:[^;]*(?:scale[xy]?\(` + nearZero + `|translate[xy]?\(-?\d{4})`,
		`clip(?:-?path)?:(?:rect\([01]|inset\((?:50|100)%|circle\(0)`,
		`(?:left|right|top|bottom|text-?indent|margin[a-z-]*):(?:-\d{3}|\d{4})`,
		`(?:color|fill|-webkit-text-fill-color):(?:transparent|#[0-9a-f]{6}00|#[0-9a-f]{3}0\b|(?:rgb|hsl)a\(.*,0\))`,
	}, "|") + `)`)
	noRoom          = regexp.MustCompile(declarationStart + `(?:max-?)?(?:width|height):(?:0[a-z%]*|1|1px)(?:[;,}!]|$)`)
	textColor       = regexp.MustCompile(declarationStart + `color:([^;}!]+)`)
	backgroundColor = regexp.MustCompile(declarationStart + `(?:background(?:-?color)?|bgcolor):([^;}!]+)`)
	white           = regexp.MustCompile(`^(?:white|#f{3}|#(?:f[c-f]){3}|rgba?\(25\d,25\d,25\d.*)$`)
	cssNoise        = regexp.MustCompile(`(?s)/\*.*?\*/|[\s"']+`)

	styleElement = regexp.MustCompile(`(?is)<style[^<>]*>(.*?)</style`)
	mediaRules   = regexp.MustCompile(`@media[^{}]*\{(?:[^{}]*\{[^{}]*\})*`)
	styleRule    = regexp.MustCompile(`([^{}]+)\{([^{}]*)\}`)
	selectorEnd  = regexp.MustCompile(`([.#][\w-]+)\s*(?:,|$)`)
)

var (
	// hidingClasses come from Bootstrap, Tailwind, Bulma, and similar frameworks.
	hidingClasses = plaintext.WordSet(`d-none hidden hide invisible is-hidden is-sr-only screen-reader-text sr-only
		visually-hidden visuallyhidden`)
	// styleAttributes have the meaning of the CSS property with their name.
	styleAttributes = plaintext.WordSet(`bgcolor color display fill fill-opacity font-size height opacity visibility
		width`)
)

// hiddenByAttributes reports whether a tag's style, class, or id hides it. hiddenNames are the document's
// [hiddenSelectors].
func hiddenByAttributes(t htmlTag, written string, hiddenNames map[string]bool) bool {
	var style strings.Builder
	isJSX := false
	for _, a := range t.attributes {
		switch value := strings.ToLower(a.value); {
		case a.key == "class" || a.key == "classname":
			hides := func(class string) bool { return hidingClasses[class] || hiddenNames["."+class] }
			if slices.ContainsFunc(strings.Fields(value), hides) {
				return true
			}
		case a.key == "id" && hiddenNames["#"+value], a.key == "type" && value == "hidden":
			return true
		case a.key == "style":
			isJSX = isJSX || strings.HasPrefix(value, "{")
			style.WriteString(";" + value)
		case styleAttributes[a.key]:
			style.WriteString(";" + a.key + ":" + value)
		}
	}
	if isJSX { // its object doesn't end at a space, as a value does
		style.WriteString(";" + written)
	}
	return style.Len() > 0 && hiddenByStyle(style.String(), t.name == "img")
}

// hiddenByStyle reports whether some declarations hide an element. Text flows out of a box without room, but an image
// doesn't.
func hiddenByStyle(style string, isImage bool) bool {
	style = cssNoise.ReplaceAllString(strings.ToLower(style), "")
	clips := isImage || strings.Contains(style, "overflow")
	if hidingDeclaration.MatchString(style) || (clips && noRoom.MatchString(style)) {
		return true
	}
	color := textColor.FindStringSubmatch(style)
	background := backgroundColor.FindStringSubmatch(style)
	if color == nil {
		return false
	}
	onWhite := background == nil || white.MatchString(background[1])
	return (onWhite && white.MatchString(color[1])) || (background != nil && background[1] == color[1])
}

// hiddenSelectors returns the classes and ids, such as ".note" and "#a", that the <style> elements hide on all screens.
func hiddenSelectors(rawHTML string) map[string]bool {
	names := map[string]bool{}
	for _, element := range styleElement.FindAllStringSubmatch(rawHTML, -1) {
		sheet := mediaRules.ReplaceAllString(strings.ToLower(element[1]), "")
		for _, rule := range styleRule.FindAllStringSubmatch(sheet, -1) {
			if !hiddenByStyle(rule[2], false) {
				continue
			}
			for _, name := range selectorEnd.FindAllStringSubmatch(rule[1], -1) {
				names[name[1]] = true
			}
		}
	}
	return names
}
