package export

import (
	"encoding/xml"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"
)

// sitemap lists the pages in the sitemaps.org format, with the date of the last change if it is known.
func (s *exporter) sitemap(pages []string, w io.Writer) error {
	type entry struct {
		Loc     string `xml:"loc"`
		LastMod string `xml:"lastmod,omitempty"`
	}
	changed := map[string]string{}
	for _, d := range s.Corpus.Documents {
		if c, ok := s.Changes[d.Path]; ok {
			changed[s.DocumentURL(d)] = c.Time.UTC().Format(time.DateOnly)
		}
	}
	set := struct {
		XMLName xml.Name `xml:"http://www.sitemaps.org/schemas/sitemap/0.9 urlset"`
		URLs    []entry  `xml:"url"`
	}{}
	for _, url := range pages {
		set.URLs = append(set.URLs, entry{s.Absolute(url), changed[url]})
	}
	slices.SortFunc(set.URLs, func(a, b entry) int { return strings.Compare(a.Loc, b.Loc) })
	data, err := xml.MarshalIndent(set, "", " ")
	if err == nil {
		_, err = fmt.Fprintf(w, "%s%s\n", xml.Header, data)
	}
	return err
}
