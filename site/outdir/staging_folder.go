package outdir

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"atelier/internal/base/parallel"
	"atelier/internal/base/safefs"
)

// A stage is a temporary folder next to the output folder. A build locks its stage, so that other builds can
// distinguish it from the leftovers of a killed build.
type stage struct {
	path string
	lock *safefs.DirLock // nil if folders can't be locked
}

// oldSuffix marks the backup of the old site on systems that can't swap folders atomically.
const oldSuffix = ".old"

// abandoned is the age at which a stage counts as a leftover if folders can't be locked.
const abandoned = time.Hour

// newStage creates and locks a stage next to dir.
func newStage(dir string) (*stage, error) {
	const attempts = 10 // another build may remove the folder before it is locked
	var err error
	for range attempts {
		s := &stage{path: stagePrefix(dir) + fmt.Sprintf("%016x", rand.Uint64())}
		err = os.Mkdir(s.path, 0o755)
		if err != nil {
			return nil, err
		}
		s.lock, err = safefs.TryLockDir(s.path)
		if err == nil || errors.Is(err, safefs.ErrLocksUnsupported) {
			return s, nil
		}
	}
	return nil, err
}

// remove deletes the stage, which contains either the unfinished site or the old one.
func (s *stage) remove() {
	removeSite(s.path)
	s.lock.Unlock()
}

func stagePrefix(dir string) string {
	return filepath.Join(filepath.Dir(dir), "."+filepath.Base(dir)+".")
}

var stageName = regexp.MustCompile(`^[0-9a-f]{16}(\.old)?$`)

// clean removes the leftovers of killed builds next to dir. If dir is missing, it restores the backup.
func clean(dir string) {
	entries, _ := os.ReadDir(filepath.Dir(dir)) // cleaning up is optional
	for _, e := range entries {
		name := filepath.Join(filepath.Dir(dir), e.Name())
		suffix, ok := strings.CutPrefix(name, stagePrefix(dir))
		if !ok || !e.IsDir() || !stageName.MatchString(suffix) || !siteOrEmpty(name) {
			continue
		}
		release, ok := takeOver(name)
		if !ok {
			continue
		}
		if strings.HasSuffix(name, oldSuffix) && !exists(dir) {
			_ = os.Rename(name, dir)
		} else {
			removeSite(name)
		}
		release()
	}
}

// takeOver locks a folder if a killed build left it behind. A backup uses the lock of its stage.
func takeOver(name string) (release func(), ok bool) {
	of, isOld := strings.CutSuffix(name, oldSuffix)
	if !exists(of) {
		return func() {}, isOld
	}
	lock, err := safefs.TryLockDir(of)
	switch {
	case err == nil:
		return lock.Unlock, true
	case errors.Is(err, safefs.ErrLocksUnsupported):
		info, err := os.Lstat(of)
		return func() {}, err == nil && time.Since(info.ModTime()) > abandoned
	}
	return nil, false
}

// siteOrEmpty reports whether a folder contains a site or is empty.
func siteOrEmpty(name string) bool {
	entries, err := os.ReadDir(name)
	return err == nil && (len(entries) == 0 || exists(filepath.Join(name, MarkerFile)))
}

// removeSite deletes the marker file last, so that the next build can recognize and remove any leftovers.
func removeSite(name string) {
	entries, _ := os.ReadDir(name)
	parallel.ForEach(entries, func(_ int, e os.DirEntry) {
		if e.Name() != MarkerFile {
			_ = os.RemoveAll(filepath.Join(name, e.Name()))
		}
	})
	_ = os.RemoveAll(name)
}
