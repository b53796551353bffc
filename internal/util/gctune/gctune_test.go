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
	assert.Equal(t, 300, percent(1, 12<<20))
	assert.Equal(t, leanPercent, percent(1, 60<<20))
	assert.Equal(t, leanPercent, percent(100, 1<<30))
	assert.Equal(t, 400, percent(100, 24<<20))
}

func TestRenderingGetsRoomUntilTheHeapIsLarge(t *testing.T) {
	assert.Equal(t, 400, renderingPercent(25<<20))
	assert.Equal(t, 100, renderingPercent(200<<20))
	assert.EqualValues(t, fleetMemory, renderingLimit(200<<20))
	assert.EqualValues(t, 1350<<20, renderingLimit(1000<<20))
}

func TestTheLimitEndsWhenACommandSetsItsOwnTarget(t *testing.T) {
	defer debug.SetGCPercent(debug.SetGCPercent(100))
	defer rendering.Store(false)
	limit := func() int64 { return debug.SetMemoryLimit(-1) }

	ExpectGarbage()
	adjust(1, 100)
	assert.EqualValues(t, fleetMemory, limit())

	debug.SetGCPercent(40)
	lifted := func() bool {
		runtime.GC()
		return limit() == math.MaxInt64
	}
	assert.Eventually(t, lifted, time.Minute, 10*time.Millisecond)
	assert.Equal(t, 40, debug.SetGCPercent(40))
}

func TestRenderingPostponesOnlyOurOwnFirstCollection(t *testing.T) {
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(firstCollection))
	defer rendering.Store(false)

	ExpectGarbage()
	assert.EqualValues(t, firstCollection, debug.SetMemoryLimit(-1), "the user's limit stays")

	first.pending = true
	ExpectGarbage()
	first.pending = false
	assert.EqualValues(t, firstRenderingCollection, debug.SetMemoryLimit(-1))
}
