package explain

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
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

func TestSplitMessage(t *testing.T) {
	const noNode = "3 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }. " +
		"preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling."

	tests := []struct {
		name    string
		message string
		want    []string
	}{
		{
			name:    "wrapped errors",
			message: "reconciling: launching: no quota",
			want:    []string{"reconciling", "launching", "no quota"},
		},
		{
			name:    "the scheduler's reason keeps its taint and the remark on preemption",
			message: "0/3 nodes are available: " + noNode,
			want:    []string{"0/3 nodes are available", noNode},
		},
		{
			name:    "a pair in parentheses",
			message: "request failed: no capacity (zone: a)",
			want:    []string{"request failed", "no capacity (zone: a)"},
		},
		{
			name:    "wrapped errors in brackets",
			message: "[creating: launching: no quota]",
			want:    []string{"[creating", "launching", "no quota]"},
		},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			assert.Equal(t, test.want, splitMessage(test.message))
		})
	}
}
