package hazards

import "testing"

func TestStaleConditions(t *testing.T) {
	failed := addCondition("ValidMachineConfig", "False", "ValidationFailed", "expected 3 core ignition configs, found 2")
	testRule(t, staleConditions, []hazardCase{
		{name: "current", manifest: samplePool},
		{name: "older generation", manifest: samplePool, edits: []string{"generation: 4\n", "generation: 5\n"}, want: []string{"info"}},
		{name: "a stopping condition", manifest: samplePool, edits: failed, want: []string{"info"}},
		{name: "no generation recorded", manifest: samplePool, edits: []string{", observedGeneration: 4", ""}},
	})
}
