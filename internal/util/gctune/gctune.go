// Package gctune sets up the garbage collector for a short-lived command, unless GOGC or
// GOMEMLIMIT is set. It does nothing unless the main package imports gctune/auto.
//
// The collector stays off until the process reaches a first memory limit. After that, GOGC is set anew
// after each collection, by one of three policies:
//
//	default        The heap target rises with the number of collections.
//	ExpectLongRun  The heap target stays at its minimum.
//	ExpectGarbage  For rendering Helm charts and the like: much headroom, below a soft memory limit.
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
	// firstCollectionLimit is the memory at which the first collection runs. Most runs end before it.
	firstCollectionLimit = 72 << 20
	// minHeapTarget is about the heap at the first collection. A lower target saves no memory.
	minHeapTarget = 64 << 20
	// minGCPercent is low, because parsed manifests hold few pointers and are cheap to scan.
	minGCPercent = 50
	// A run with many collections mostly produces garbage, as rendering does. So each collection raises
	// the heap target by heapTargetStep, up to maxHeapTarget.
	heapTargetStep = 5 << 20
	maxHeapTarget  = 140 << 20
)

// These apply after ExpectGarbage.
const (
	// renderingHeadroom is the garbage that may build up between collections.
	renderingHeadroom = 120 << 20
	// firstRenderingLimit replaces firstCollectionLimit after ExpectGarbage. Most of what such a run
	// reads first stays alive, so an earlier collection would free little.
	firstRenderingLimit = 200 << 20
	// minSoftLimit is the lowest soft memory limit while rendering.
	minSoftLimit = 410 << 20
	// For a larger heap the limit rises, so that the collector does not run constantly. It then allows
	// garbagePercent of the live heap for garbage, and runtimeOverhead for the runtime.
	garbagePercent  = 30
	runtimeOverhead = 50 << 20
)

// gcOff is the percentage that means GOGC=off.
const gcOff = -1

var expectsGarbage, expectsLongRun atomic.Bool

// firstCollection is pending until the collector has run once.
var firstCollection struct {
	sync.Mutex
	pending bool
}

// ExpectLongRun keeps the heap target from rising, for a command that runs until it is stopped. Its
// memory should stay flat, however many collections it makes.
func ExpectLongRun() { expectsLongRun.Store(true) }

// ExpectGarbage makes collections rare from now on. Call it before work that discards most of what it
// allocates, such as rendering.
func ExpectGarbage() {
	expectsGarbage.Store(true)

	firstCollection.Lock()
	defer firstCollection.Unlock()
	if firstCollection.pending {
		debug.SetMemoryLimit(firstRenderingLimit)
	}
}

// Start takes over the collector's target for the rest of the process.
func Start() {
	// A dependency links the memory profiler in, but nothing reads its samples.
	runtime.MemProfileRate = 0
	if os.Getenv("GOGC") != "" || os.Getenv("GOMEMLIMIT") != "" {
		return
	}

	// With GOGC off, only the memory limit can start the first collection.
	debug.SetGCPercent(gcOff)
	originalLimit := debug.SetMemoryLimit(firstCollectionLimit)
	firstCollection.pending = true
	afterCollection(func() {
		firstCollection.Lock()
		defer firstCollection.Unlock()

		firstCollection.pending = false
		debug.SetMemoryLimit(originalLimit)
		adjustAfterEachCollection(1, gcOff)
	})
}

// afterCollection calls f once, when the next collection has freed an unreachable object.
func afterCollection(f func()) {
	runtime.AddCleanup(new([64]byte), func(f func()) { f() }, f)
}

// adjustAfterEachCollection sets GOGC, and repeats that after every collection. It stops when GOGC
// differs from lastSetPercent, which means that a command has set its own value.
func adjustAfterEachCollection(cycle, lastSetPercent int) {
	live := liveHeapBytes()
	if expectsLongRun.Load() {
		cycle = 1 // so that the heap target does not rise
	}

	next := gcPercent(cycle, live)
	if expectsGarbage.Load() {
		next = renderingPercent(live)
	}

	// SetGCPercent returns the previous value, which is put back if somebody else chose it.
	if current := debug.SetGCPercent(next); current != lastSetPercent {
		debug.SetGCPercent(current)
		// Remove the limit, since nothing would raise it any more.
		debug.SetMemoryLimit(math.MaxInt64)
		return
	}
	if expectsGarbage.Load() {
		debug.SetMemoryLimit(renderingLimit(live))
	}
	afterCollection(func() { adjustAfterEachCollection(cycle+1, next) })
}

// gcPercent returns the GOGC value to use after the given number of collections.
func gcPercent(cycle int, liveBytes uint64) int {
	heap := max(minHeapTarget, min(uint64(cycle)*heapTargetStep, maxHeapTarget))
	return max(minGCPercent, percentForHeapTarget(heap, liveBytes))
}

func renderingPercent(live uint64) int {
	return max(100, percentForHeapTarget(live+renderingHeadroom, live))
}

// renderingLimit returns a soft memory limit. Unlike GOGC, a limit accounts for what is allocated
// during a collection, so the heap can come close to it without exceeding it.
func renderingLimit(live uint64) int64 {
	return int64(max(minSoftLimit, live+live*garbagePercent/100+runtimeOverhead))
}

// percentForHeapTarget returns the GOGC value at which the heap grows to the given size.
func percentForHeapTarget(heap, live uint64) int {
	// The runtime scales its minimum heap of 4 MB and the roots by GOGC, too.
	return int(100*heap/(live+4<<20)) - 100
}

func liveHeapBytes() uint64 {
	samples := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(samples)
	return samples[0].Value.Uint64()
}
