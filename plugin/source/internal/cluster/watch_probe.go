package cluster

import (
	"context"
	"errors"
	"fmt"
	"time"
)

const (
	// probeTimeout applies with the usual request timeout of a minute. A longer one raises it in
	// proportion.
	probeTimeout = 5 * time.Second
	// probePause spares the server under a very short interval.
	probePause = time.Second
)

// probe fails if the server does not answer. Watches cannot tell a quiet cluster from a server
// that has stopped without closing its connections.
func (w *watchCache) probe(ctx context.Context, now time.Time) error {
	if now.Sub(w.lastAliveAt) < probePause {
		return nil
	}
	limit := probeTimeout * max(1, w.requestTimeout/time.Minute)
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()

	// This path is exempt from rate limits. Any answer will do, even a refusal, and a closed
	// connection ends the watches too.
	_ = w.watcher.Get().AbsPath("/livez").MaxRetries(0).Do(ctx)
	if errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return fmt.Errorf("the API server has not answered for %s: %w", limit, ctx.Err())
	}
	w.lastAliveAt = now
	return nil
}
