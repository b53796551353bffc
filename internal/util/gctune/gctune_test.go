package gctune

import (
	"math"
	"runtime"
	"runtime/debug"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestOnlyLongRunsWithSmallHeapsGetMoreRoom(t *testing.T) {
	assert.Equal(t, 300, gcPercent(1, 12<<20))
	assert.Equal(t, minGCPercent, gcPercent(1, 60<<20))
	assert.Equal(t, minGCPercent, gcPercent(100, 1<<30))
	assert.Equal(t, 400, gcPercent(100, 24<<20))
}

func TestRenderingGetsRoomUntilTheHeapIsLarge(t *testing.T) {
	assert.Equal(t, 400, renderingPercent(25<<20))
	assert.Equal(t, 100, renderingPercent(200<<20))
	assert.EqualValues(t, minSoftLimit, renderingLimit(200<<20))
	assert.EqualValues(t, 1350<<20, renderingLimit(1000<<20))
}

func TestTheLimitEndsWhenACommandSetsItsOwnTarget(t *testing.T) {
	defer debug.SetGCPercent(debug.SetGCPercent(100))
	defer expectsGarbage.Store(false)
	limit := func() int64 { return debug.SetMemoryLimit(-1) }

	ExpectGarbage()
	adjustAfterEachCollection(1, 100)
	assert.EqualValues(t, minSoftLimit, limit())

	debug.SetGCPercent(40)
	lifted := func() bool {
		runtime.GC()
		return limit() == math.MaxInt64
	}
	assert.Eventually(t, lifted, time.Minute, 10*time.Millisecond)
	assert.Equal(t, 40, debug.SetGCPercent(40))
}

func TestRenderingPostponesOnlyOurOwnFirstCollection(t *testing.T) {
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(firstCollectionLimit))
	defer expectsGarbage.Store(false)

	ExpectGarbage()
	assert.EqualValues(t, firstCollectionLimit, debug.SetMemoryLimit(-1), "the user's limit stays")

	firstCollection.pending = true
	ExpectGarbage()
	firstCollection.pending = false
	assert.EqualValues(t, firstRenderingLimit, debug.SetMemoryLimit(-1))
}
