package cluster

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestEventsOfAnEndedConnectionStartNoRound(t *testing.T) {
	w := NewWatch("here", nil, func(time.Time) time.Duration { return time.Hour })
	w.cache = &watchCache{wake: w.wake}
	w.cache.queue(streamEvent{stream: &watchStream{}, kind: watchInterrupted})
	assert.Len(t, w.wake, 1)

	w.Reset()
	assert.Empty(t, w.wake)
}
