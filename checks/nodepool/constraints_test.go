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
		"generation A says nothing":     {World{Generation: GenerationA, CurrentHash: "h", DeployedHash: "d", CompletedHash: "d"}, true, true},
		"drift without a baseline":      {World{CurrentHash: "h", DeployedHash: "d", CompletedHash: "d"}, true, true},
		"drift with a baseline":         {World{CurrentHash: "h", DeployedHash: "d", CompletedHash: "d", RequestedConfigHash: "b", Baseline: "b"}, true, false},
		"another release is asked for":  {World{CurrentHash: "h", DeployedHash: "d", CompletedHash: "d", RequestedVersion: "2", CompletedVersion: "1", RequestedConfigHash: "b", Baseline: "b"}, false, false},
		"another configuration is":      {World{CurrentHash: "h", DeployedHash: "d", CompletedHash: "d", RequestedConfigHash: "c", Baseline: "b"}, false, false},
		"deployed and completed":        {World{CurrentHash: "h", DeployedHash: "h", CompletedHash: "h", RequestedConfigHash: "b", Baseline: "b"}, false, true},
		"deployed, not completed":       {World{CurrentHash: "h", DeployedHash: "h", CompletedHash: "c", RequestedConfigHash: "b", Baseline: "b"}, true, true},
		"completed, not deployed":       {World{CurrentHash: "h", DeployedHash: "d", CompletedHash: "h", RequestedConfigHash: "b", Baseline: "b"}, true, true},
		"nothing deployed, completed":   {World{CurrentHash: "h", CompletedHash: "h", RequestedConfigHash: "b", Baseline: "b"}, false, true},
		"nothing deployed, and another": {World{CurrentHash: "h", CompletedHash: "c", RequestedConfigHash: "b", Baseline: "b"}, true, false},
		"nothing completed":             {World{CurrentHash: "h", DeployedHash: "d", RequestedConfigHash: "b", Baseline: "b"}, true, true},
	} {
		assert.Equal(t, c.drift, fitsUpdatePending(&c.world), name)
		assert.Equal(t, c.none, fitsNoUpdatePending(&c.world), name)
	}
}
