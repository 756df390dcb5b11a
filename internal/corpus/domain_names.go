package corpus

import (
	"slices"
	"strings"
)

// domainNames finds a domain by what people call it. The keys come from [nameKey].
type domainNames struct {
	// byFolder has names and paths. In both maps, a nil value means that several domains have the key.
	byFolder, byTitle map[string]*Domain
	// byPrinciple has the domains that have a principle, by its exact title, up to a limit.
	byPrinciple map[string][]*Domain
	// longest is the length of the longest name or title, in bytes, up to a limit. Paths don't count.
	longest int
}

// nameKey spells a name like a folder: "machine-learning" for "Machine Learning", and "ai/ml" for "AI / ML".
func nameKey(name string) string {
	name = strings.ReplaceAll(strings.ToLower(name), " / ", "/")
	return strings.ReplaceAll(name, " ", "-")
}

// indexDomainNames lets [Corpus.DomainCalled] find the domains.
func (c *Corpus) indexDomainNames() {
	names := domainNames{
		byFolder:    map[string]*Domain{},
		byTitle:     map[string]*Domain{},
		byPrinciple: map[string][]*Domain{},
	}
	add := func(index map[string]*Domain, key string, d *Domain) {
		if other, isTaken := index[key]; isTaken && other != d {
			d = nil
		}
		index[key] = d
	}
	for _, d := range c.Domains {
		for _, name := range []string{d.Name, d.Short} {
			add(names.byFolder, nameKey(name), c.domainName[name])
		}
		add(names.byFolder, nameKey(d.Path), d)
		names.longest = max(names.longest, len(d.Name))
		add(names.byTitle, nameKey(d.Title()), d)
		for _, def := range d.First.Principles {
			if known := names.byPrinciple[def.Title]; len(known) < maxListLength && !slices.Contains(known, d) {
				names.byPrinciple[def.Title] = append(known, d)
			}
		}
		names.longest = max(names.longest, len(strings.ReplaceAll(d.Title(), "/", " / ")))
	}
	names.longest = min(names.longest, contextBytes)
	c.called = names
}

// DomainCalled returns the domain that a whole text names by its folder, its path, or its title, in any case. For
// example, "errors", "domains/errors/", and "Error Handling" can all name one domain. A folder takes precedence over
// a title. The result is nil if the text names no domain, or several.
func (c *Corpus) DomainCalled(text string) *Domain {
	key := nameKey(strings.TrimSpace(text))
	folder := strings.TrimSuffix(strings.TrimPrefix(key, "./"), "/")
	if d := c.called.byFolder[folder]; d != nil {
		return d
	}
	return c.called.byTitle[key]
}
