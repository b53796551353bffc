package hazards

import (
	"slices"
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
)

func TestBaselineRemoved(t *testing.T) {
	noBaseline := []string{"    hypershift.openshift.io/nodePoolCurrentRolloutConfig: 38c2a3cd\n", ""}
	noTarget := []string{"    hypershift.openshift.io/nodePoolTargetRolloutConfig: 9db67280\n", ""}
	testRule(t, baselineRemoved, []hazardCase{
		{name: "there", manifest: samplePool + sampleWorkload},
		{name: "removed", manifest: samplePool + sampleWorkload, edits: noBaseline, want: []string{"warning"}},
		{name: "never there", manifest: samplePool + sampleWorkload, edits: append(slices.Clone(noBaseline), noTarget...), generation: nodepool.GenerationC},
		{name: "another release asked for", manifest: samplePool + sampleWorkload, edits: append(slices.Clone(noBaseline), "ocp-release:4.18.5", "ocp-release:4.18.6")},
		{
			name: "a release that does not show its version", manifest: samplePool + sampleWorkload, want: []string{"skip release-version"},
			edits: append(slices.Clone(noBaseline), "ocp-release:4.18.5-x86_64", "ocp-release@sha256:1111", "status: \"False\", ", "status: \"Unknown\", "),
		},
		{name: "no workload in the input", manifest: samplePool, edits: noBaseline, generation: nodepool.GenerationC, want: []string{"skip workload"}},
		{name: "generation A has none", manifest: samplePool + sampleWorkload, edits: noBaseline, generation: nodepool.GenerationA},
	})
}
