package parallel

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestEachVisitsEveryItemOnce(t *testing.T) {
	items := []int{3, 1, 4, 1, 5, 9, 2}
	for _, limit := range []int{Processors, 1, 3, 100} {
		sums := make([]int, len(items))
		Each(limit, items, func(i, item int) { sums[i] += item })
		assert.Equal(t, items, sums, "limit %d", limit)
	}
}

func TestEachWorksAtItsLimit(t *testing.T) {
	const limit = 3
	var running atomic.Int32
	// The first calls wait for each other, so the test hangs if fewer run at once.
	var started sync.WaitGroup
	started.Add(limit)
	Each(limit, make([]int, 50), func(i, _ int) {
		assert.LessOrEqual(t, running.Add(1), int32(limit))
		defer running.Add(-1)
		if i < limit {
			started.Done()
			started.Wait()
		}
	})
}

func TestUntilErrorReturnsTheCause(t *testing.T) {
	refused := errors.New("refused")
	err := UntilError(t.Context(), 2, []bool{false, true}, func(ctx context.Context, _ int, fails bool) error {
		if fails {
			return refused
		}
		<-ctx.Done()
		return ctx.Err()
	})
	assert.Equal(t, refused, err)
	assert.NoError(t, UntilError(t.Context(), 2, []int{1, 2, 3}, func(ctx context.Context, _, _ int) error { return ctx.Err() }))
}
