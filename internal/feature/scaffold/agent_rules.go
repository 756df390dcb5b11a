package scaffold

import (
	"fmt"
	"path/filepath"
	"strings"

	"atelier/internal/base/plaintext"
)

// agentPlaces are the hidden files and folders in which coding agents look for rules.
var agentPlaces = plaintext.WordSet(`.claude .clinerules .cursor .cursorrules .kiro .windsurf .windsurfrules
	.github/copilot-instructions.md .github/instructions`)

// RequireAdoptable returns an error that says why the rules in one of some relative paths can't be selected, or nil.
func RequireAdoptable(paths ...string) error {
	for _, name := range paths {
		isHidden := false
		parent := ""
		for element := range strings.SplitSeq(filepath.ToSlash(name), "/") {
			if agentPlaces[element] || agentPlaces[parent+"/"+element] {
				return AgentRulesError(name, "it only writes such files")
			}
			isHidden = isHidden || (strings.HasPrefix(element, ".") && strings.Trim(element, ".") != "")
			parent = element
		}
		if isHidden {
			return fmt.Errorf("%s is hidden, so atelier selects no rules in it; "+
				"move them to a folder such as standards, and adopt that folder", name)
		}
		if strings.HasSuffix(name, ".mdc") {
			return AgentRulesError(name, "it doesn't read .mdc files")
		}
	}
	return nil
}

// AgentRulesError says why atelier can't adopt a path with the rules of a coding agent, and what to do instead.
func AgentRulesError(name, reason string) error {
	return fmt.Errorf("%s has the rules of a coding agent.\natelier can't adopt them, because %s.\n"+
		"Move the rules to .md files in a folder such as standards, and then run:\n"+
		"  atelier adopt standards\n  atelier agents sync",
		name, reason)
}
