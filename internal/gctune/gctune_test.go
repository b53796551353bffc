package gctune

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestOnlyLongRunsWithSmallHeapsGetMoreRoom(t *testing.T) {
	assert.Equal(t, leanPercent, percent(1, 10<<20, 0))
	assert.Equal(t, leanPercent, percent(100, 1<<30, 0))
	assert.Equal(t, 400, percent(100, 24<<20, 0))
}

func TestExpectedGarbageGetsRoomFromTheStart(t *testing.T) {
	assert.Equal(t, 400, percent(1, 25<<20, renderingRoom))
	assert.Equal(t, leanPercent, percent(1, 1<<30, renderingRoom))
}
