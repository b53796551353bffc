// Package parallel processes the items of a list concurrently.
package parallel

import (
	"cmp"
	"context"
	"runtime"
	"sync"
	"sync/atomic"

	"golang.org/x/sync/errgroup"
)

// Processors is the limit that means GOMAXPROCS. Use it for CPU-bound work.
const Processors = 0

// Each calls do for every item, at most limit at a time. A call should write only to its own
// item or index, so that the result does not depend on the limit.
func Each[T any](limit int, items []T, do func(i int, item T)) {
	var next atomic.Int64
	var workers sync.WaitGroup
	for range min(cmp.Or(limit, runtime.GOMAXPROCS(0)), len(items)) {
		workers.Go(func() {
			for {
				i := int(next.Add(1)) - 1
				if i >= len(items) {
					return
				}
				do(i, items[i])
			}
		})
	}
	workers.Wait()
}

// UntilError is Each for work that can fail. The first error cancels the context of the
// other calls, and is returned.
func UntilError[T any](ctx context.Context, limit int, items []T, do func(ctx context.Context, i int, item T) error) error {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(cmp.Or(limit, runtime.GOMAXPROCS(0)))
	for i, item := range items {
		group.Go(func() error { return do(ctx, i, item) })
	}
	return group.Wait()
}
