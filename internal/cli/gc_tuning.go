package cli

import (
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync/atomic"

	"atelier/internal/base/parallel"
)

// serverCacheSize is the [workspace.Options.CacheSize] of commands that keep running.
const serverCacheSize = 700 << 20

// The memory in bytes that commands try to stay below. More memory saves time, because the garbage
// collector runs less often. Other commands than check need room for their output at the end.
const (
	defaultMemory = 330 << 20
	checkMemory   = 370 << 20
	buildMemory   = 620 << 20
	serverMemory  = 1 << 30
)

// memoryGoal is the memory for the running command, or 0 if atelier doesn't pace the collector.
var memoryGoal atomic.Int64

// paceGC lets garbage fill the room below memoryGoal, because collecting it earlier only costs
// time.
func paceGC() {
	memoryGoal.Store(defaultMemory)
	debug.SetGCPercent(-1)
	limitMemory(struct{}{})
}

// setMemoryGoal changes the goal. A server also collects far below its goal, because it would keep its garbage for hours.
func setMemoryGoal(bytes int64) {
	if memoryGoal.CompareAndSwap(defaultMemory, bytes) && bytes == serverMemory {
		debug.SetGCPercent(400)
	}
}

// limitMemory sets the memory limit, now and after each collection. If the data in use comes
// close to the goal, the limit gives way. Otherwise, the collector would run all the time.
func limitMemory(struct{}) {
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	used := int64(live[0].Value.Uint64())
	debug.SetMemoryLimit(max(memoryGoal.Load(), used*5/4))
	runtime.AddCleanup(new(*byte), limitMemory, struct{}{})
}

var heapTouched atomic.Bool

// preTouchHeap gets the memory for checking a text from the operating system in advance, like the option
// AlwaysPreTouch of Java. Page faults take much less time in one loop than in the middle of parsing.
func preTouchHeap(textSize int64) {
	const (
		allocatedPerByte = 18      // a bit less than a check needs, so that no page is wasted
		chunkSize        = 4 << 20 // bytes
		minChunks        = 4       // fewer don't pay for the collection below
	)
	chunks := min(allocatedPerByte*textSize, memoryGoal.Load()/2) / chunkSize
	if chunks < minChunks || heapTouched.Swap(true) {
		return
	}
	parallel.ForEach(make([]struct{}, chunks), func(int, struct{}) {
		chunk := make([]byte, chunkSize)
		for i := 0; i < len(chunk); i += os.Getpagesize() {
			chunk[i] = 1
		}
	})
	runtime.GC() // frees the chunks, but the process keeps their pages
}
