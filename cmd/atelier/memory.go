package main

import (
	"errors"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync/atomic"

	"atelier/internal/corpus"
)

// The sizes in bytes of the largest corpora that are loaded at once. A corpus needs about ten
// times its size in memory. A larger one is loaded in parts, which takes longer.
const (
	checkAtOnce = 4 << 20
	buildAtOnce = 12 << 20
)

// The heap sizes in bytes that commands try to stay below.
const (
	usualHeap = 145 << 20
	buildHeap = 480 << 20
)

// heapGoal is the heap size for the running command.
var heapGoal atomic.Int64

// paceGC lets garbage fill the room below heapGoal, because collecting it earlier only costs
// time. It runs again after each collection. Unlike a memory limit, it gives way if the
// data in use doesn't fit.
func paceGC(struct{}) {
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	percent := 100
	if used, goal := int64(live[0].Value.Uint64())+1, heapGoal.Load(); used < goal {
		percent = int(min(max(100*(goal-used)/used, 25), 400))
	}
	debug.SetGCPercent(percent)
	runtime.AddCleanup(new(*byte), paceGC, struct{}{})
}

// untilUnchanged runs a command again if somebody saved a document between two reads of it.
func untilUnchanged(command func() error) error {
	const attempts = 5
	for attempt := 1; ; attempt++ {
		err := command()
		if _, saved := errors.AsType[*corpus.SavedError](err); !saved || attempt == attempts {
			return err
		}
	}
}
