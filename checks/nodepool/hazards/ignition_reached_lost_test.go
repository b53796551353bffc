package hazards

import (
	"slices"
	"testing"
)

func TestIgnitionReachedLost(t *testing.T) {
	restored := []string{"  name: demo\n", "  name: demo\n  annotations: {hypershift.openshift.io/restored-from-backup: \"\"}\n"}
	lost := addCondition("ReachedIgnitionEndpoint", "False", "ignitionNotReached", "")
	testRule(t, ignitionReachedLost, []hazardCase{
		{name: "restored", manifest: sampleCluster + samplePool + sampleWorkload, edits: append(slices.Clone(lost), restored...), want: []string{"warning"}},
		{name: "finished rollout", manifest: sampleCluster + samplePool + sampleWorkload, edits: lost, want: []string{"warning"}},
		{name: "a new payload that nobody has fetched yet", manifest: sampleCluster + samplePool + sampleWorkload, edits: append(slices.Clone(lost), rolling...), assume: editAssumed},
		{name: "no node is ready", manifest: sampleCluster + samplePool + sampleWorkload, edits: slices.Concat(lost, restored, []string{"availableReplicas: 2", "availableReplicas: 0"})},
		{name: "another reason", manifest: sampleCluster + samplePool + sampleWorkload, edits: append(addCondition("ReachedIgnitionEndpoint", "False", "NotFound", ""), restored...)},
		{name: "reached", manifest: sampleCluster + samplePool + sampleWorkload, edits: append(addCondition("ReachedIgnitionEndpoint", "True", "AsExpected", ""), restored...)},
		{name: "no cluster in the input", manifest: samplePool + sampleWorkload, edits: lost, want: []string{"skip hosted-cluster"}},
	})
}
