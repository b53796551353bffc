package hazards

import (
	"slices"
	"testing"
)

func TestIgnitionReachedLost(t *testing.T) {
	restored := []string{"  name: demo\n", "  name: demo\n  annotations: {hypershift.openshift.io/restored-from-backup: \"\"}\n"}
	autoRepair := []string{"  clusterName: demo\n", "  clusterName: demo\n  management: {autoRepair: true}\n"}
	notReached := addCondition("ReachedIgnitionEndpoint", "False", "ignitionNotReached", "")
	lost := slices.Concat(notReached, autoRepair)
	healthCheckExists := []string{"  - {type: UpdatingVersion", conditionItem("AutorepairEnabled", "True", "AsExpected", "") + "  - {type: UpdatingVersion"}
	testRule(t, ignitionReachedLost, []hazardCase{
		{name: "restored", manifest: sampleCluster + samplePool + sampleWorkload, edits: append(slices.Clone(lost), restored...), want: []string{"warning"}},
		{name: "finished rollout", manifest: sampleCluster + samplePool + sampleWorkload, edits: lost, want: []string{"warning"}},
		{name: "nobody asked for auto-repair", manifest: sampleCluster + samplePool + sampleWorkload, edits: notReached},
		{name: "the health check exists", manifest: sampleCluster + samplePool + sampleWorkload, edits: slices.Concat(lost, healthCheckExists)},
		{name: "a new payload that nobody has fetched yet", manifest: sampleCluster + samplePool + sampleWorkload, edits: append(slices.Clone(lost), rolling...), assume: editAssumed},
		{name: "no node is ready", manifest: sampleCluster + samplePool + sampleWorkload, edits: slices.Concat(lost, restored, []string{"availableReplicas: 2", "availableReplicas: 0"})},
		{name: "another reason", manifest: sampleCluster + samplePool + sampleWorkload, edits: slices.Concat(addCondition("ReachedIgnitionEndpoint", "False", "NotFound", ""), restored, autoRepair)},
		{name: "reached", manifest: sampleCluster + samplePool + sampleWorkload, edits: slices.Concat(addCondition("ReachedIgnitionEndpoint", "True", "AsExpected", ""), restored, autoRepair)},
		{name: "no cluster in the input", manifest: samplePool + sampleWorkload, edits: lost, want: []string{"skip hosted-cluster"}},
	})
}
