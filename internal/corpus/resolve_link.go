package corpus

import (
	"cmp"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"golang.org/x/net/publicsuffix"

	"atelier/internal/parse"
)

// link resolves a Markdown link. A reference link resolves like its definition.
func (r *resolver) link(l *parse.Link) *Reference {
	ref := r.destination(l)
	ref.From, ref.Link, ref.Kind = r.d, l, ToLink
	ref.Span, ref.Text, ref.Generated = l.Span, l.Destination, l.Generated
	ref.usesLabel, ref.definesLabel = l.Definition != nil, l.Kind == parse.DefinitionLink
	return ref
}

// destination finds the target of a link.
func (r *resolver) destination(l *parse.Link) *Reference {
	ref := &Reference{Kind: ToLink}
	destination := l.Destination
	switch {
	case l.Kind == parse.AutoLink, external(destination):
		r.webLink(ref, l)
		return ref
	case placeholder(destination):
		ref.Status = External
		return ref
	case r.hostOrMail(destination):
		ref.Status, ref.Fault = External, NoScheme
		return ref
	}
	name := pathOf(destination)
	_, fragment, _ := strings.Cut(destination, "#")
	fragment, _, _ = strings.Cut(fragment, ":~:") // the browser searches for the text after it
	if name == "" {
		ref.Status, ref.Target, ref.Path = Resolved, r.d, r.d.Path
	} else {
		r.linkTarget(ref, r.fullPath(name))
	}
	switch ref.Fault {
	case NoTarget, Outside:
		r.lostLink(ref, destination, name)
	case WrongCasePath:
		ref.Unsure = !r.c.HoldsDomains() && !namesFile(name) // site generators often lowercase URLs
	}
	if ref.Status == Resolved && fragment != "" && !(name == "" && r.isControl(l)) {
		r.linkAnchor(ref, name, fragment)
	}
	return ref
}

// lostLink resolves a link whose target isn't a file in the tree.
func (r *resolver) lostLink(ref *Reference, destination, name string) {
	switch {
	case r.page(ref, name):
	case r.unchecked(destination, name):
		*ref = Reference{Status: External}
	case ref.Fault == NoTarget:
		ref.Unsure = r.mayPublish(destination)
		r.lost = append(r.lost, ref)
	default:
		ref.Unsure = strings.HasPrefix(ref.Path, "..") && !r.c.HoldsDomains()
	}
}

// linkAnchor resolves the fragment of a link whose document exists.
func (r *resolver) linkAnchor(ref *Reference, name, fragment string) {
	source := r.c.sourceOf(ref.Path)
	if source == nil {
		r.fragment(ref, fragment)
		ref.Unsure = ref.Unsure || !r.c.HoldsDomains() && isOtherPage(name)
		return
	}
	found := *ref
	found.Target = source
	if r.fragment(&found, fragment); found.Fault == NoAnchor {
		*ref = found
	}
}

// webLink resolves an absolute URL. If it points into this repository, the file must exist.
func (r *resolver) webLink(ref *Reference, l *parse.Link) {
	ref.Status = External
	if localScheme(l.Destination) {
		ref.Status, ref.Fault = Dangling, Outside
		return
	}
	name, own := r.c.ownFile(l.Destination)
	if !own {
		return
	}
	if r.linkTarget(ref, name); ref.Status != Dangling || ref.Fault != NoTarget {
		*ref = Reference{Status: External}
		return
	}
	r.lost = append(r.lost, ref)
}

// isControl reports whether a "#…" link needs no anchor, because it is only for a script or
// tooltip.
func (r *resolver) isControl(l *parse.Link) bool {
	return r.d.Contributors.Contains(l.Span.Start) || l.Kind == parse.HTMLLink && strings.Contains(r.d.File.Slice(l.Whole), "onclick=")
}

// pathOf returns the decoded path of a destination, without the query and fragment.
func pathOf(destination string) string {
	name, _, _ := strings.Cut(destination, "#")
	name, _, _ = strings.Cut(name, "?")
	return decoded(name)
}

// decoded resolves percent-encoding. Text with an invalid escape stays unchanged.
func decoded(text string) string {
	out, _ := url.PathUnescape(text)
	return cmp.Or(out, text)
}

// fileExists reports whether a link to a destination would find a file or folder.
func (r *resolver) fileExists(destination string) bool {
	name, _, _ := strings.Cut(destination, "#")
	exists, _, _ := r.c.tree.find(r.fullPath(name))
	return exists
}

// fullPath resolves a path against the document's folder, or the root if it starts with a slash.
func (r *resolver) fullPath(name string) string {
	if strings.HasPrefix(name, "/") {
		return path.Clean("." + path.Clean(name))
	}
	return path.Clean(r.d.Path[:strings.LastIndexByte(r.d.Path, '/')+1] + strings.ReplaceAll(name, "\\", "/"))
}

// linkTarget finds the file or folder of a link. Unlike in a code span, the extension is required.
func (r *resolver) linkTarget(ref *Reference, full string) {
	if full == ".." || strings.HasPrefix(full, "../") {
		ref.Status, ref.Fault, ref.Path = Dangling, Outside, full
		return
	}
	ref.Path = full
	if d := r.c.Document(full); d != nil {
		ref.Target, ref.Path, ref.Status, ref.Domain = d, d.Path, Resolved, d.Domain
		return
	}
	if d := r.c.domainPath[full]; d != nil {
		ref.Target, ref.Path, ref.Status, ref.Domain = d.First, d.First.Path, Resolved, d
		return
	}
	if real, fault := r.c.tree.real(full); fault != NoFault {
		ref.Status, ref.Fault = Dangling, fault
		return
	} else if real != full {
		r.linkTarget(ref, real)
		return
	}
	exists, isDir, fold := r.c.tree.find(full)
	switch {
	case exists && isDir:
		r.folderTarget(ref, full)
	case exists:
		r.fileTarget(ref, full)
	case fold != "":
		ref.Status, ref.Fault, ref.Suggestion = Dangling, WrongCasePath, fold
	case r.c.Manifest.Plans(full):
		ref.Status = Planned
	case r.c.plannedDomain(full):
		ref.Status, ref.Path = Planned, r.c.Config.PrinciplesOf(full)
	default:
		ref.Status, ref.Fault = Dangling, NoTarget
	}
}

// fragment resolves "#…" to a heading, an HTML id, a short anchor, or a line number.
func (r *resolver) fragment(ref *Reference, fragment string) {
	fragment = decoded(fragment)
	ref.Anchor = fragment
	if ref.Target == nil || fragment == "" || strings.EqualFold(fragment, "top") || lineAnchor(fragment) {
		return
	}
	r.c.see(ref.Target)
	if _, ok := ref.Target.Anchors.Lookup(fragment); ok || r.shortAnchor(ref, fragment) {
		return
	}
	if id := ref.Target.Anchors.Fold(fragment); id != "" {
		ref.Fault, ref.Suggestion = WrongCaseAnchor, id
		return
	}
	if id := strings.ToLower(fragment); r.shortAnchor(ref, id) {
		ref.Fault, ref.Suggestion = WrongCaseAnchor, id
		return
	}
	plain := !r.c.HoldsDomains()
	if plain {
		if anchor, found := ref.Target.marks().anchor(fragment); found || slices.Contains(pageAnchors, fragment) {
			ref.Anchor = cmp.Or(anchor, fragment)
			return
		}
	}
	ref.Status, ref.Fault = Dangling, NoAnchor
	letters := utf8.RuneCountInString(fragment)
	best, bound := "", min(max(2, letters/3), letters-1)
	for _, id := range ref.Target.Anchors.All() {
		if n := r.guesses.distance(id, fragment, bound); n <= bound {
			best, bound = id, n-1
		}
		if bound < 0 || r.guesses == 0 {
			break
		}
	}
	ref.Suggestion = best
	ref.Unsure = plain && ref.Target.marks().mayAdd(fragment, &r.guesses)
}

// pageAnchors are the ids that GitHub and common themes add to every page.
var pageAnchors = []string{"readme", "content", "main", "main-content"}

// shortAnchor reports whether a fragment is an anchor that the site adds, such as "p4" or "d-062".
func (r *resolver) shortAnchor(ref *Reference, fragment string) bool {
	number, _ := strconv.Atoi(strings.TrimLeft(fragment, "pc"))
	if ref.Target.Kind == KindFirstPrinciples {
		if p := ref.Target.Domain.Principle(number); p != nil && p.Anchor() == fragment {
			return true
		}
	}
	if ref.Target == r.c.Core {
		if core := r.c.CoreByNumber(number); core != nil && core.Anchor() == fragment {
			return true
		}
	}
	if e := r.c.idByName[strings.ToUpper(fragment)]; e != nil && e.Register.Document == ref.Target && strings.ToLower(e.ID) == fragment {
		return true
	}
	a := r.c.antiByID[fragment]
	return a != nil && a.Document == ref.Target
}

func lineAnchor(fragment string) bool {
	return len(fragment) > 1 && fragment[0] == 'L' && strings.Trim(fragment, "L-0123456789") == ""
}

// external reports whether a destination has a scheme or a host of its own.
func external(destination string) bool {
	return strings.HasPrefix(destination, "//") || Scheme(destination) != ""
}

// Scheme returns the scheme of an address, in lowercase, or "".
func Scheme(address string) string {
	scheme, _, found := strings.Cut(address, ":")
	if !found {
		return ""
	}
	for i, r := range scheme {
		letter := r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z'
		if !letter && (i == 0 || !(r >= '0' && r <= '9' || r == '+' || r == '-' || r == '.')) {
			return ""
		}
	}
	return strings.ToLower(scheme)
}

// Follows reports whether the site keeps an external link. Other schemes may run code.
func Follows(address string) bool {
	switch Scheme(address) {
	case "http", "https", "mailto", "tel":
		return true
	}
	return strings.HasPrefix(address, "//")
}

// files lists common file extensions. Some, such as "md", are also top-level domains.
var files = []string{"md", "png", "jpg", "jpeg", "gif", "svg", "webp", "pdf", "html", "txt"}

// isHost reports whether a name ends in a public domain, such as "org" or "github.io".
func isHost(name string) bool {
	suffix, managed := publicsuffix.PublicSuffix(strings.ToLower(name))
	return len(suffix)+1 < len(name) && (managed || strings.Contains(suffix, ".")) && !slices.Contains(files, suffix)
}

// hostOrMail reports whether a destination is an email address or starts with a host name, as in
// "foo.com/x.md". An existing file with that name takes precedence.
func (r *resolver) hostOrMail(destination string) bool {
	first, _, below := strings.Cut(destination, "/")
	ending := first[strings.LastIndexByte(first, '.')+1:]
	user, host, mail := strings.Cut(first, "@")
	switch {
	case strings.ContainsAny(first, "#?%\\"):
		return false
	case mail && !below:
		if user == "" || !strings.Contains(host, ".") || slices.Contains(files, strings.ToLower(ending)) {
			return false
		}
	case strings.HasPrefix(first, "www.") && len(first) > len("www."):
	case !below || !isHost(first):
		return false
	}
	exists, _, fold := r.c.tree.find(path.Join(path.Dir(r.d.Path), first))
	return !exists && fold == ""
}

// localScheme reports whether a destination is a file: URL or starts with a drive letter.
func localScheme(destination string) bool {
	scheme, _, _ := strings.Cut(destination, ":")
	return len(scheme) == 1 || strings.EqualFold(scheme, "file")
}
