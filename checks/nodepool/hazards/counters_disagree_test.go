package hazards

import "testing"

func TestCountersDisagree(t *testing.T) {
	old := func(updated, native string) []string {
		return []string{
			"cluster.x-k8s.io/v1beta2", "cluster.x-k8s.io/v1beta1",
			"availableReplicas: 2, upToDateReplicas: 2}", "availableReplicas: 2, updatedReplicas: " + updated + ", v1beta2: {" + native + "}}",
		}
	}
	warning := []string{"warning MachineDeployment/workers"}
	testRule(t, countersDisagree, []hazardCase{
		{name: "both complete", manifest: samplePool + sampleWorkload, edits: old("2", "upToDateReplicas: 2, availableReplicas: 2")},
		{name: "both rolling", manifest: samplePool + sampleWorkload, edits: old("1", "upToDateReplicas: 1, availableReplicas: 2")},
		{name: "only the old ones complete", manifest: samplePool + sampleWorkload, edits: old("2", "upToDateReplicas: 1, availableReplicas: 2"), want: warning},
		{name: "native ones not set", manifest: samplePool + sampleWorkload, edits: old("2", "conditions: []"), want: warning},
		{name: "only the native ones complete", manifest: samplePool + sampleWorkload, edits: old("1", "upToDateReplicas: 2, availableReplicas: 2"), want: warning},
		{name: "old ones alone", manifest: samplePool + sampleWorkload, edits: []string{"cluster.x-k8s.io/v1beta2", "cluster.x-k8s.io/v1beta1", "upToDateReplicas: 2}", "updatedReplicas: 2}"}},
		{
			name: "native object, old copy behind", manifest: samplePool + sampleWorkload, want: warning,
			edits: []string{"upToDateReplicas: 2}", "upToDateReplicas: 2, deprecated: {v1beta1: {updatedReplicas: 1, availableReplicas: 2}}}"},
		},
		{
			name: "native object, old copy equal", manifest: samplePool + sampleWorkload,
			edits: []string{"upToDateReplicas: 2}", "upToDateReplicas: 2, deprecated: {v1beta1: {updatedReplicas: 2, availableReplicas: 2}}}"},
		},
		{name: "in place does not count", manifest: samplePool + sampleWorkload, edits: append(old("2", "upToDateReplicas: 1"), inPlace...)},
		{name: "no workload in the input", manifest: samplePool, want: []string{"skip workload"}},
	})
}
