// Package wallclock tells the time by which a command measures its grace periods. wait sets it to the
// API server's time. A test of a whole command replaces it, so that no period ends because the machine is
// slow, and none has to be waited out.
package wallclock

import (
	"context"
	"time"
)

type key struct{}

// With returns a context in which Now calls now.
func With(ctx context.Context, now func() time.Time) context.Context {
	return context.WithValue(ctx, key{}, now)
}

// Now returns the current time.
func Now(ctx context.Context) time.Time {
	if now, isReplaced := ctx.Value(key{}).(func() time.Time); isReplaced {
		return now()
	}
	return time.Now()
}
