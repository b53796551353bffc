package hazards

import (
	"slices"
	"testing"
)

func TestInPlaceFailed(t *testing.T) {
	text := []string{"nodePoolTargetRolloutConfig: 9db67280", "nodePoolUpgradeInProgressFalse: 'disk full'"}
	reason := []string{"UpdatingVersion, status: \"False\"", "UpdatingVersion, status: \"False\", reason: InplaceUpgradeFailed"}
	want := []string{"error MachineSet/workers"}
	testRule(t, inPlaceFailure, []hazardCase{
		{name: "annotation", manifest: samplePool + sampleWorkload, edits: append(slices.Clone(inPlace), text...), want: want},
		{name: "condition", manifest: samplePool + sampleWorkload, edits: append(slices.Clone(inPlace), reason...), want: want},
		{name: "neither", manifest: samplePool + sampleWorkload, edits: inPlace},
		{name: "a Replace pool", manifest: samplePool + sampleWorkload, edits: text},
		{name: "no workload in the input", manifest: samplePool, edits: []string{"  platform: {type: Azure}", "  platform: {type: Azure}\n  management: {upgradeType: InPlace}"}, want: []string{"skip workload"}},
	})
}
