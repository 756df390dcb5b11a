package workspace

import (
	"bytes"
	"errors"
	"io/fs"
	"path"
	"regexp"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/base/safefs"
	"atelier/internal/base/source"
	"atelier/internal/feature/roadmap"
	"atelier/internal/feature/scaffold"
)

// AdoptedSettings returns the change of the settings that an existing repository needs, or none. It names the only
// hidden roadmap, and the only phase file next to the roadmap.
func (s *Snapshot) AdoptedSettings() []source.Change {
	c := s.corpus
	settings := s.configFile.content
	if c.Config.Plain && c.Config.File == "" {
		settings = []byte(scaffold.PlainConfig)
	}
	// set returns the file that a setting names afterward. It keeps a file that exists.
	set := func(key, current string, candidates []string) string {
		if exists, _, _ := c.Find(current); exists || len(candidates) != 1 || s.workspace.options.ConfigFile != "" {
			return current
		}
		edited := config.AddSetting(settings, key, candidates[0])
		if _, err := s.workspace.parseConfig(config.Default(), inputFile{content: edited}); err != nil {
			return current
		}
		settings = edited
		return candidates[0]
	}
	plan := set("roadmap", c.Config.Roadmap, c.HiddenRoadmaps())
	if exists, _, _ := c.Find(plan); exists && !c.Config.Plain {
		set("phase", c.Config.Phase, roadmap.FindStates(c, path.Dir(plan)))
	}
	if bytes.Equal(settings, s.configFile.content) {
		return nil
	}
	return []source.Change{{Path: config.FileName, Old: s.configFile.content, New: settings}}
}

var siteLine = regexp.MustCompile(`(?m)^/?_site/?\r?$`)

// IgnoreSite returns the change that makes git ignore the default folder of the site. It returns none if .gitignore
// already has such a line, or isn't a regular file.
func (s *Snapshot) IgnoreSite() []source.Change {
	old, err := safefs.ReadFile(s.files, ".gitignore", safefs.MaxFileSize)
	if (err != nil && !errors.Is(err, fs.ErrNotExist)) || siteLine.Match(old) {
		return nil
	}
	text := string(old)
	if text != "" && !strings.HasSuffix(text, "\n") {
		text += "\n"
	}
	return []source.Change{{Path: ".gitignore", Old: old, New: []byte(text + "/_site/\n")}}
}
