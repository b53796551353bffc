// Package gctune sets up the garbage collector for a short-lived command, unless GOGC or
// GOMEMLIMIT is set. It does nothing unless the main package imports gctune/auto.
package gctune

import (
	"math"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync"
	"sync/atomic"
)

const (
	// firstCollection is late enough that most runs end without one.
	firstCollection = 72 << 20
	// leastHeap is about what the heap has reached by then. Collecting far below it saves no memory.
	leastHeap = 64 << 20
	// leanPercent keeps little garbage. Parsed manifests hold few pointers, so scanning
	// them often is cheap.
	leanPercent = 50
	// A run with many collections mostly produces garbage, as generating topologies and
	// rendering do. Each collection raises the minimum heap by heapStep, up to busyHeap.
	heapStep = 5 << 20
	busyHeap = 140 << 20
	// After ExpectGarbage, at least renderingRoom of garbage may build up between collections.
	renderingRoom = 120 << 20
	// firstRenderingCollection is about what such a run reaches anyway. Most of what it reads first stays alive.
	firstRenderingCollection = 200 << 20
	// fleetMemory is a soft limit of the process. Near it, collections come sooner.
	fleetMemory = 410 << 20
	// For a larger heap the limit rises, so that the collector does not run without pause:
	// fleetPercent of the live heap stays for garbage, and runtimeRoom for the runtime itself.
	fleetPercent = 30
	runtimeRoom  = 50 << 20
)

var rendering, lasting atomic.Bool

// first says whether the memory limit still stands for the first collection.
var first struct {
	sync.Mutex
	pending bool
}

// ExpectLongRun keeps the minimum heap from rising, for a command that runs until it is stopped:
// its many collections say nothing about its garbage, and its memory should stay flat.
func ExpectLongRun() { lasting.Store(true) }

// ExpectGarbage makes collections rare at once, for work that is known to discard most of
// what it allocates.
func ExpectGarbage() {
	rendering.Store(true)

	first.Lock()
	defer first.Unlock()
	if first.pending {
		debug.SetMemoryLimit(firstRenderingCollection)
	}
}

// Start takes over the collector's target for the rest of the process.
func Start() {
	runtime.MemProfileRate = 0 // a dependency links the profiler in, which then samples for nobody
	if os.Getenv("GOGC") != "" || os.Getenv("GOMEMLIMIT") != "" {
		return
	}
	debug.SetGCPercent(-1)
	limit := debug.SetMemoryLimit(firstCollection)
	first.pending = true
	afterCollection(func() {
		first.Lock()
		defer first.Unlock()

		first.pending = false
		debug.SetMemoryLimit(limit)
		adjust(1, -1)
	})
}

func afterCollection(f func()) {
	runtime.AddCleanup(new([64]byte), func(f func()) { f() }, f)
}

// adjust sets the target after every collection, until a command sets its own.
func adjust(cycle, previous int) {
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	if lasting.Load() {
		cycle = 1
	}
	next := percent(cycle, live[0].Value.Uint64())
	if rendering.Load() {
		next = renderingPercent(live[0].Value.Uint64())
	}
	if current := debug.SetGCPercent(next); current != previous {
		debug.SetGCPercent(current)
		debug.SetMemoryLimit(math.MaxInt64) // nothing would raise it any more
		return
	}
	if rendering.Load() {
		debug.SetMemoryLimit(renderingLimit(live[0].Value.Uint64()))
	}
	afterCollection(func() { adjust(cycle+1, next) })
}

// percent is the GOGC value after a collection that left some bytes alive.
func percent(cycle int, live uint64) int {
	heap := max(leastHeap, min(uint64(cycle)*heapStep, busyHeap))
	return max(leanPercent, percentFor(heap, live))
}

func renderingPercent(live uint64) int {
	return max(100, percentFor(live+renderingRoom, live))
}

// renderingLimit is a soft memory limit. Unlike GOGC, it allows for what is allocated during a
// collection, so the heap can use all of its room without passing it.
func renderingLimit(live uint64) int64 {
	return int64(max(fleetMemory, live+live*fleetPercent/100+runtimeRoom))
}

// percentFor is the GOGC value with which the heap grows to a size.
func percentFor(heap, live uint64) int {
	// The runtime scales its minimum heap of 4 MB and the roots by GOGC, too.
	return int(100*heap/(live+4<<20)) - 100
}
