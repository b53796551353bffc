package hazards

import (
	"slices"
	"testing"
)

func TestInconsistentInputs(t *testing.T) {
	testRule(t, inconsistentInputs, []hazardCase{
		{name: "consistent", manifest: samplePool + sampleWorkload},
		{
			name: "two conditions that exclude each other", manifest: samplePool + sampleWorkload, want: []string{"warning"},
			edits: append(slices.Clone(drift), "UpdatingConfig, status: \"False\"", "UpdatingConfig, status: \"True\", message: \"Target config: 35c29f14\""),
		},
	})
}
