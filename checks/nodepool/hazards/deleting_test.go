package hazards

import "testing"

func TestDeleting(t *testing.T) {
	clusterGoes := []string{"  name: demo\n", "  name: demo\n" + deletionLine}
	testRule(t, deleting, []hazardCase{
		{name: "no", manifest: sampleCluster + samplePool},
		{name: "pool", manifest: sampleCluster + samplePool, edits: deleted, want: []string{"info"}},
		{name: "cluster", manifest: sampleCluster + samplePool, edits: clusterGoes, want: []string{"info"}},
	})
}
