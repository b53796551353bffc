package hazards

import (
	"slices"
	"testing"
)

func TestCompletionNotRecorded(t *testing.T) {
	rollingB := append(slices.Clone(deployedB), rolling...)
	testRule(t, completionNotRecorded, []hazardCase{
		{name: "recorded", manifest: samplePool + sampleWorkload},
		{name: "the hash is not", manifest: samplePool + sampleWorkload, edits: deployedB, assume: editAssumed, want: []string{"warning"}},
		{name: "the version is not", manifest: samplePool + sampleWorkload, edits: []string{"  version: 4.18.5\n  conditions", "  version: 4.18.4\n  conditions"}, assume: sameAssumed, want: []string{"warning"}},
		{name: "still rolling", manifest: samplePool + sampleWorkload, edits: rollingB, assume: editAssumed},
		{name: "status of an older spec", manifest: samplePool + sampleWorkload, edits: append(slices.Clone(deployedB), "observedGeneration: 7", "observedGeneration: 6"), assume: editAssumed},
		{name: "a counter is not reported", manifest: samplePool + sampleWorkload, edits: append(slices.Clone(deployedB), ", upToDateReplicas: 2", ""), assume: editAssumed, want: []string{"skip workload"}},
		{name: "no workload in the input", manifest: samplePool, want: []string{"skip workload"}},
		{name: "in place, both annotations agree", manifest: samplePool + sampleWorkload, edits: append(slices.Clone(deployedB), inPlace...), assume: editAssumed, want: []string{"warning"}},
		{
			name: "in place, still updating", manifest: samplePool + sampleWorkload, assume: editAssumed,
			edits: slices.Concat(deployedB, inPlace, []string{
				"hypershift.openshift.io/nodePoolTargetRolloutConfig: 9db67280",
				"hypershift.openshift.io/nodePoolTargetConfigVersion: 8d3fc104\n    hypershift.openshift.io/nodePoolCurrentConfigVersion: c3481e6f",
			}),
		},
		{
			name: "an old conversion annotation says something else", manifest: samplePool + sampleWorkload,
			edits: []string{"hypershift.openshift.io/nodePoolTargetRolloutConfig: 9db67280", "cluster.x-k8s.io/conversion-data: '{\"status\":{\"updatedReplicas\":0}}'"},
		},
	})
}
