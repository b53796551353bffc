package waittest

import (
	"sync/atomic"
	"time"
)

// Clock stands still until a test advances it. wait measures its grace periods by it, and only --timeout
// and --interval by the real time.
type Clock struct {
	start   time.Time
	elapsed atomic.Int64
}

// NewClock returns a clock that stands at the present time.
func NewClock() *Clock { return &Clock{start: time.Now()} }

// Now returns the time at which the clock stands.
func (c *Clock) Now() time.Time { return c.start.Add(time.Duration(c.elapsed.Load())) }

// Advance moves the clock forward.
func (c *Clock) Advance(d time.Duration) { c.elapsed.Add(int64(d)) }
