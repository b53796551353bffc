// Package gctune sets up the garbage collector for a short-lived command, unless GOGC or
// GOMEMLIMIT is set. It does nothing unless the main package imports gctune/auto.
package gctune

import (
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync/atomic"
)

const (
	// firstCollection is late enough that most runs end without one.
	firstCollection = 72 << 20
	// leanPercent keeps little garbage. Parsed manifests hold few pointers, so scanning
	// them often is cheap.
	leanPercent = 50
	// A run with many collections mostly produces garbage, as generating topologies and
	// rendering do. Each collection raises the minimum heap by heapStep, up to busyHeap.
	heapStep = 5 << 20
	busyHeap = 140 << 20
	// renderingRoom is how much garbage ExpectGarbage allows, at least.
	renderingRoom = 120 << 20
)

// room is the garbage that may collect whatever the size of the heap.
var room atomic.Uint64

// ExpectGarbage makes collections rare at once, for work that is known to discard most of
// what it allocates.
func ExpectGarbage() { room.Store(renderingRoom) }

// Start takes over the collector's target for the rest of the process.
func Start() {
	if os.Getenv("GOGC") != "" || os.Getenv("GOMEMLIMIT") != "" {
		return
	}
	debug.SetGCPercent(-1)
	limit := debug.SetMemoryLimit(firstCollection)
	afterCollection(func() {
		adjust(1, -1)
		debug.SetMemoryLimit(limit)
	})
}

func afterCollection(f func()) {
	runtime.AddCleanup(new([64]byte), func(f func()) { f() }, f)
}

// adjust sets the target after every collection, until a command sets its own.
func adjust(cycle, previous int) {
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	next := percent(cycle, live[0].Value.Uint64(), room.Load())
	if current := debug.SetGCPercent(next); current != previous {
		debug.SetGCPercent(current)
		return
	}
	afterCollection(func() { adjust(cycle+1, next) })
}

// percent is the GOGC value after a collection that left some bytes alive.
func percent(cycle int, live, room uint64) int {
	heap := max(live+room, min(uint64(cycle)*heapStep, busyHeap))
	// The runtime scales its minimum heap of 4 MB and the roots by GOGC, too.
	return max(leanPercent, int(100*heap/(live+4<<20))-100)
}
