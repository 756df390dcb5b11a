package corpus

import (
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"atelier/internal/corpus/filetree"
)

// CNAMEFile has the custom domain of a site on GitHub Pages.
const CNAMEFile = "CNAME"

// CheckSiteFiles returns a [config.Error] for each file that the site's settings name but that can't be published.
func (c *Corpus) CheckSiteFiles() error {
	var errs []error
	for _, file := range c.Config.Site.Files {
		if reason := c.siteFileProblem(file.Name); reason != "" {
			err := file.Problem
			err.Message = fmt.Sprintf("cannot publish %q: %s; correct the file or this setting", file.Name, reason)
			errs = append(errs, &err)
		}
	}
	return errors.Join(errs...)
}

// siteFileProblem returns the reason why a file from the settings isn't published, or "". The rules for linked files
// apply, but style sheets and CNAME are allowed too.
func (c *Corpus) siteFileProblem(name string) string {
	exists, isFolder, _ := c.Find(name)
	target, _ := c.tree.Resolve(name)
	switch {
	case !exists:
		return "the corpus root has no such file"
	case isFolder:
		return "it is a folder"
	case target != name:
		return "its path has a symbolic link"
	case path.Base(name) == CNAMEFile, strings.EqualFold(path.Ext(name), ".css"):
		if reason := filetree.ExclusionReason(c.Selection(), name); reason != "" {
			return reason
		}
		return c.tree.ContentProblem(name)
	}
	return c.tree.AssetProblem(c.Selection(), name)
}

// SiteFiles returns the files that are published without a link: those from the settings, and a CNAME in the root.
func (c *Corpus) SiteFiles() []string {
	var names []string
	for _, file := range c.Config.Site.Files {
		names = append(names, file.Name)
	}
	if !slices.ContainsFunc(names, func(name string) bool { return path.Base(name) == CNAMEFile }) {
		names = append(names, CNAMEFile)
	}
	return slices.DeleteFunc(names, func(name string) bool { return c.siteFileProblem(name) != "" })
}
