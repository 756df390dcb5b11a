//go:build !linux

package corpus

import "io/fs"

// versionOf always fails, so every file is read. On other systems, timestamps can hide a change.
func versionOf(fs.FileInfo) (version, bool) { return version{}, false }
