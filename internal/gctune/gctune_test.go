package gctune

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestOnlyLongRunsWithSmallHeapsGetMoreRoom(t *testing.T) {
	assert.Equal(t, leanPercent, percent(1, 10<<20))
	assert.Equal(t, leanPercent, percent(100, 1<<30))
	assert.Equal(t, 400, percent(100, 24<<20))
}

func TestRenderingGetsRoomUntilTheHeapIsLarge(t *testing.T) {
	assert.Equal(t, 400, renderingPercent(25<<20))
	assert.Equal(t, 100, renderingPercent(200<<20))
	assert.EqualValues(t, fleetMemory, renderingLimit(200<<20))
	assert.EqualValues(t, 1350<<20, renderingLimit(1000<<20))
}
