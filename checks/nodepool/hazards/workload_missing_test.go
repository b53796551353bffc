package hazards

import "testing"

func TestWorkloadMissing(t *testing.T) {
	testRule(t, workloadMissing, []hazardCase{
		{name: "there", manifest: samplePool + sampleWorkload},
		{name: "not in the input", manifest: samplePool, want: []string{"skip workload"}},
		{name: "not in the list", manifest: samplePool + otherWorkload, want: []string{"warning"}},
		{name: "a list of another namespace", manifest: samplePool + otherWorkload, edits: []string{"namespace: clusters-demo", "namespace: clusters-other"}, want: []string{"skip workload"}},
		{name: "a pool that never had one", manifest: samplePool + otherWorkload, edits: []string{
			"    hypershift.openshift.io/nodePoolCurrentConfigVersion: c3481e6f\n    hypershift.openshift.io/nodePoolCurrentRolloutConfig: 38c2a3cd\n", "    x: y\n", "  version: 4.18.5\n", "",
		}},
		{name: "platform without machines", manifest: samplePool + otherWorkload, edits: []string{"{type: Azure}", "{type: None}"}},
		{name: "being deleted", manifest: samplePool + otherWorkload, edits: deleted},
		{name: "in place", manifest: samplePool + sampleWorkload, edits: inPlace},
	})
}
