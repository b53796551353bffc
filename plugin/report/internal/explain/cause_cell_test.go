package explain

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
)

func TestCutCause(t *testing.T) {
	for want, cause := range map[string]pool.Cause{
		"Failed: ... no quota":           {Message: "reconciling the instance: launching the instance: no quota"},
		"Failed: Ready is off by hand":   {Message: "Ready is off by hand"},
		"AWSMachine: Failed":             {Message: "Ready is False (Failed)"},
		"db has min: 1 and max: 0, s...": {Brief: "db has min: 1 and max: 0, so nothing goes"},
	} {
		cause.Object = "AWSMachine/m"
		cause.Condition = "Ready"
		cause.Reason = "Failed"
		assert.Equal(t, want, shortenedCause(&Line{Status: pool.Status{Cause: &cause}}, 30))
	}
}
