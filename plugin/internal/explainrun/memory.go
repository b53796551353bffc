package explainrun

import (
	"runtime/debug"
	"sync/atomic"
)

// largeFleet is the number of pools from which memory is released before the table is printed.
const largeFleet = 1000

// The table rows of a large fleet add about half to the memory of the objects that were read. To keep
// the peak level, GOGC shrinks from the highest percentage to the lowest as rows are built.
const (
	highestGCPercent = 50
	lowestGCPercent  = 12
	// rowsPerStep is how many rows are built between two changes, each of which pauses the program.
	rowsPerStep = 500
)

// gcTuner sets the garbage collector's target while rows are made.
type gcTuner struct {
	total int64
	built atomic.Int64
}

func newGCTuner(rows int) *gcTuner { return &gcTuner{total: int64(rows)} }

func (c *gcTuner) rowAdded() {
	built := c.built.Add(1)
	if c.total <= largeFleet || built%rowsPerStep != 1 {
		return
	}

	// A smaller fleet is far from any limit, and would only pay for the collections.
	const hugeFleet = 20_000
	share := float64(built) / float64(max(c.total, hugeFleet))
	debug.SetGCPercent(highestGCPercent - int(share*(highestGCPercent-lowestGCPercent)))
}
