package corpus

import (
	"io/fs"
	"syscall"
	"time"
)

// versionOf returns the version of a regular file on disk.
func versionOf(info fs.FileInfo) (v version, ok bool) {
	s, ok := info.Sys().(*syscall.Stat_t)
	if !ok || !info.Mode().IsRegular() {
		return version{}, false
	}
	changed := time.Unix(s.Ctim.Unix()).UnixNano()
	return version{device: uint64(s.Dev), inode: s.Ino, size: s.Size, changed: changed}, true
}
