package workspace

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"regexp"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/base/git"
	"atelier/internal/base/safefs"
	"atelier/internal/base/source"
	"atelier/internal/feature/scaffold"
)

// AdoptedSettings returns the change of the settings that an existing repository needs, or none.
func (s *Snapshot) AdoptedSettings(ctx context.Context) []source.Change {
	settings := s.configFile.content
	if cfg := s.corpus.Config; cfg.Plain && cfg.File == "" {
		settings = []byte(scaffold.PlainConfig)
	}
	if name := s.hiddenRoadmap(ctx); name != "" {
		edited := config.AddSetting(settings, "roadmap", name)
		if _, err := s.workspace.parseConfig(inputFile{content: edited}); err == nil {
			settings = edited
		}
	}
	if bytes.Equal(settings, s.configFile.content) {
		return nil
	}
	return []source.Change{{Path: config.FileName, Old: s.configFile.content, New: settings}}
}

// hiddenRoadmap returns the only ROADMAP.md that git tracks, if it is in a hidden folder and the settings could name
// it. Otherwise, it returns "".
func (s *Snapshot) hiddenRoadmap(ctx context.Context) string {
	cfg := s.corpus.Config
	if cfg.Plain || cfg.Origins["roadmap"] != "" || s.workspace.options.ConfigFile != "" {
		return ""
	}
	repository, err := git.Open(ctx, s.workspace.dir)
	if err != nil {
		return ""
	}
	names, err := repository.TrackedNamed(ctx, cfg.Roadmap)
	if err != nil || len(names) != 1 || !config.Hidden(names[0]) {
		return ""
	}
	if exists, _, _ := s.corpus.Find(names[0]); !exists {
		return ""
	}
	return names[0]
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
