package cluster

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"
)

func TestEventsOfAnEndedConnectionStartNoRound(t *testing.T) {
	w := NewWatch("here", nil, func(time.Time) time.Duration { return time.Hour })
	w.cache = &watchCache{wake: w.wake}
	w.cache.queue(streamEvent{stream: &watchStream{}, kind: watchInterrupted})
	assert.Len(t, w.wake, 1)

	w.Reset()
	assert.Empty(t, w.wake)
}

// timedOutGetter fails to connect, and records when it gave up.
type timedOutGetter struct {
	Getter
	failedAt time.Time
}

func (g *timedOutGetter) ToRESTConfig() (*rest.Config, error) {
	g.failedAt = time.Now()
	return nil, context.DeadlineExceeded
}

func TestAFailedConnectionIsNotASlowPoll(t *testing.T) {
	getter := &timedOutGetter{}
	var pollStart time.Time
	w := NewWatch("here", func() Getter { return getter }, func(begun time.Time) time.Duration {
		pollStart = begun
		return 0
	})

	_, _, err := w.Begin(t.Context())
	require.Error(t, err)
	w.Reset()
	require.True(t, w.Wait(t.Context()))
	assert.False(t, pollStart.Before(getter.failedAt))
}
