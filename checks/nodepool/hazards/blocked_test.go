package hazards

import (
	"slices"
	"testing"
)

func TestBlocked(t *testing.T) {
	failed := addCondition("ValidMachineConfig", "False", "ValidationFailed", "expected 3 core ignition configs, found 2")
	testRule(t, blocked, []hazardCase{
		{name: "nothing", manifest: samplePool},
		{name: "one", manifest: samplePool, edits: failed, want: []string{"error ValidMachineConfig"}},
		{
			name: "the first in the operator's order", manifest: samplePool, want: []string{"error ValidReleaseImage"},
			edits: []string{"  conditions:\n", "  conditions:\n" + conditionItem("ValidMachineConfig", "False", "X", "") + conditionItem("ValidReleaseImage", "False", "X", "")},
		},
		{name: "Unknown is not False", manifest: samplePool, edits: addCondition("ValidMachineConfig", "Unknown", "X", "")},
		{name: "a condition that stops nothing", manifest: samplePool, edits: addCondition("AllNodesHealthy", "False", "X", "")},
		{name: "a pause is no block", manifest: samplePool, edits: append(addCondition("ReconciliationActive", "False", "ReconciliationPaused", ""), pausedNow...)},
		{name: "being deleted", manifest: samplePool, edits: append(slices.Clone(failed), deleted...)},
	})
}
