// Package docs embeds the part of the manual that the program prints.
package docs

import "embed"

// RulePages has the page of each check rule: rules/link-dangling.md for link/dangling.
//
//go:embed rules/*.md
var RulePages embed.FS
