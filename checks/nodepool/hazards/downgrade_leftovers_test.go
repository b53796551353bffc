package hazards

import (
	"slices"
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
)

func TestDowngradeLeftovers(t *testing.T) {
	noBaseline := []string{"    hypershift.openshift.io/nodePoolCurrentRolloutConfig: 38c2a3cd\n", ""}
	noTarget := []string{"    hypershift.openshift.io/nodePoolTargetRolloutConfig: 9db67280\n", ""}
	stale := []string{"ConfigUpdatePending, status: \"False\", observedGeneration: 4", "ConfigUpdatePending, status: \"False\", observedGeneration: 3"}
	testRule(t, downgradeLeftovers, []hazardCase{
		{name: "generation C", manifest: samplePool + sampleWorkload},
		{name: "the operator stopped writing its condition", manifest: samplePool + sampleWorkload, edits: stale, want: []string{"warning"}},
		{name: "generation given", manifest: samplePool, generation: nodepool.GenerationA, want: []string{"warning"}},
		{name: "nothing left behind", manifest: samplePool + sampleWorkload, edits: append(slices.Clone(noBaseline), noTarget...), generation: nodepool.GenerationA},
	})
}
