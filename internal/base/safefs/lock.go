package safefs

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"time"

	"github.com/gofrs/flock"
)

// Errors of [TryLockDir].
var (
	ErrLocked = errors.New("its folder is locked by another program, probably another atelier command; " +
		"wait for it to finish, then try again")
	ErrLocksUnsupported = errors.New("this file system doesn't support locks")
)

// A DirLock is an exclusive, advisory lock on a folder. It ends with the process at the latest.
type DirLock struct {
	flock *flock.Flock
	dir   string
}

// TryLockDir locks a folder without waiting. It creates no file in the folder.
func TryLockDir(dir string) (*DirLock, error) {
	if _, err := os.Stat(dir); err != nil {
		return nil, err
	}
	lock := &DirLock{newFlock(dir), dir}
	locked, err := lock.flock.TryLock()
	if !locked && err == nil {
		return nil, ErrLocked
	}
	if _, err := os.Stat(dir); err != nil { // the previous owner removed it
		lock.Unlock()
		return nil, err
	}
	if err != nil {
		return nil, ErrLocksUnsupported
	}
	return lock, nil
}

// newFlock returns the lock for a folder. Windows can't lock folders, so there a file in the user's
// temporary folder represents it.
func newFlock(dir string) *flock.Flock {
	if runtime.GOOS != "windows" {
		return flock.New(dir, flock.SetFlag(os.O_RDONLY|syscall.O_NONBLOCK))
	}
	id := fingerprint([]byte(strings.ToLower(RealPath(dir))))
	return flock.New(filepath.Join(os.TempDir(), fmt.Sprintf("atelier-%x.lock", id)))
}

// Unlock releases the lock. It does nothing for a nil lock.
func (l *DirLock) Unlock() {
	if l == nil {
		return
	}
	_ = l.flock.Unlock()
	if l.flock.Path() != l.dir {
		_ = os.Remove(l.flock.Path()) // Windows refuses this while another process uses the file
	}
}

// A lockedDir is an open folder in which no other atelier process writes.
type lockedDir struct {
	*os.Root
	lock *DirLock // nil on a file system without locks
}

// lockTimeout is how long a write waits for other writers in the same folder.
const lockTimeout = 10 * time.Second

// lockDir opens a folder below root, and waits for its lock.
func lockDir(root *os.Root, name string) (*lockedDir, error) {
	dir, err := root.OpenRoot(name)
	if err != nil {
		return nil, err
	}
	for start := time.Now(); ; time.Sleep(time.Millisecond) {
		lock, err := TryLockDir(dir.Name())
		if err == nil || errors.Is(err, ErrLocksUnsupported) {
			return &lockedDir{dir, lock}, nil
		}
		if !errors.Is(err, ErrLocked) || time.Since(start) > lockTimeout {
			_ = dir.Close()
			return nil, err
		}
	}
}

func (f *lockedDir) close() {
	f.lock.Unlock()
	_ = f.Close()
}
