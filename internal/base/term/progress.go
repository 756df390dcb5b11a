package term

import (
	"fmt"
	"io"
	"sync"
	"sync/atomic"
	"time"
)

// Progress appears after half a second, and is updated ten times per second.
const (
	tick       = 100 * time.Millisecond
	quietTicks = 5
)

// Progress shows the state of a job on one terminal line, and clears the line at the end.
// A nil Progress shows nothing.
type Progress struct {
	w       io.Writer
	step    atomic.Pointer[step]
	stopped chan struct{}
	once    sync.Once
	ended   sync.WaitGroup
}

// A step is one part of a job. It can count pages.
type step struct {
	name        string
	done, total atomic.Int64
}

// NewProgress starts to show the state of a job on a terminal. Call Stop at the end.
func NewProgress(w io.Writer) *Progress { return startProgress(w, time.Tick(tick)) }

// startProgress shows the state at every tick after the quiet ticks.
func startProgress(w io.Writer, ticks <-chan time.Time) *Progress {
	p := &Progress{w: w, stopped: make(chan struct{})}
	p.ended.Go(func() {
		shown := false
		for quiet := quietTicks; ; {
			select {
			case <-ticks:
				quiet--
				if quiet > 0 {
					continue
				}
				if s := p.step.Load(); s != nil {
					shown = true
					fmt.Fprint(p.w, clearLine+s.String())
				}
			case <-p.stopped:
				if shown {
					fmt.Fprint(p.w, clearLine)
				}
				return
			}
		}
	})
	return p
}

func (s *step) String() string {
	if total := s.total.Load(); total > 0 {
		return fmt.Sprintf("%s: %d of %d pages", s.name, s.done.Load(), total)
	}
	return s.name
}

// Begin starts the next step.
func (p *Progress) Begin(name string) {
	if p != nil {
		p.step.Store(&step{name: name})
	}
}

// Count records how much of the step is done. Calls may arrive out of order.
func (p *Progress) Count(done, total int) {
	if p == nil {
		return
	}
	s := p.step.Load()
	s.total.Store(int64(total))
	for {
		before := s.done.Load()
		if int64(done) <= before || s.done.CompareAndSwap(before, int64(done)) {
			return
		}
	}
}

// Stop clears the line and returns when nothing more will be written. You can call it more than once.
func (p *Progress) Stop() {
	if p != nil {
		p.once.Do(func() { close(p.stopped) })
		p.ended.Wait()
	}
}
