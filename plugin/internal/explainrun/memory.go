package explainrun

import (
	"runtime/debug"
	"sync/atomic"
)

// The rows of a large fleet come on top of everything that was read, and add about half as much.
// To keep the peak level, the room for garbage shrinks from the first percentage to the last as they do.
const (
	firstGCPercent = 50
	lastGCPercent  = 12
	// rowsPerStep is how many rows are made between two changes, each of which stops the program briefly.
	rowsPerStep = 500
)

// rowCollector sets the garbage collector's target while rows are made.
type rowCollector struct {
	total int64
	made  atomic.Int64
}

func newRowCollector(rows int) *rowCollector { return &rowCollector{total: int64(rows)} }

func (c *rowCollector) rowAdded() {
	made := c.made.Add(1)
	if c.total <= largeFleet || made%rowsPerStep != 1 {
		return
	}

	// A smaller fleet is far from any limit, and would only pay for the collections.
	const hugeFleet = 20_000
	share := float64(made) / float64(max(c.total, hugeFleet))
	debug.SetGCPercent(firstGCPercent - int(share*(firstGCPercent-lastGCPercent)))
}
