package nodepool

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// TestDriftIsReported while nothing updates and the hash wanted now is neither deployed
// nor completed. A report of no drift fits where it is one of them.
func TestDriftIsReported(t *testing.T) {
	for name, c := range map[string]struct {
		world       World
		drift, none bool
	}{
		"generation A says nothing":     {World{Generation: GenerationA, H: "h", D: "d", C: "d"}, true, true},
		"drift":                         {World{H: "h", D: "d", C: "d"}, true, false},
		"drift with a baseline":         {World{H: "h", D: "d", C: "d", Rw: "b", Baseline: "b"}, true, false},
		"another release is asked for":  {World{H: "h", D: "d", C: "d", V: "2", S: "1"}, false, false},
		"another configuration is":      {World{H: "h", D: "d", C: "d", Rw: "c", Baseline: "b"}, false, false},
		"deployed and completed":        {World{H: "h", D: "h", C: "h"}, false, true},
		"deployed, not completed":       {World{H: "h", D: "h", C: "c"}, true, true},
		"completed, not deployed":       {World{H: "h", D: "d", C: "h"}, true, true},
		"nothing deployed, completed":   {World{H: "h", C: "h"}, false, true},
		"nothing deployed, and another": {World{H: "h", C: "c"}, true, false},
		"nothing completed":             {World{H: "h", D: "d"}, true, true},
	} {
		assert.Equal(t, c.drift, fitsUpdatePending(&c.world), name)
		assert.Equal(t, c.none, fitsNoUpdatePending(&c.world), name)
	}
}
