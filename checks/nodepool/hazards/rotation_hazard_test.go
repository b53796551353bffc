package hazards

import (
	"slices"
	"testing"
)

// eitherDrift fits ManagementDrift and CompletedDrift, because the token of the completed payload is gone.
var eitherDrift = slices.Concat(deployedB, drift, []string{"name: token-workers-c3481e6f", "name: token-workers-8d3fc104"})

func TestRotationHazard(t *testing.T) {
	rollingB := append(slices.Clone(deployedB), rolling...)
	testRule(t, rotationHazard, []hazardCase{
		{name: "deployed is effective", manifest: sampleSettled},
		{name: "the new payload is rolling", manifest: sampleSettled, edits: rollingB, assume: editAssumed},
		{
			name: "superseded while rolling", manifest: sampleSettled, edits: rollingB, want: []string{"warning"},
			assume: "hash=7419af7f rolloutHash=11111111 rolloutHashWithoutVersion=22222222 version=4.18.5",
		},
		{
			name: "the operator has not seen the superseding edit", manifest: sampleSettled, edits: append(slices.Clone(rollingB), "  generation: 4", "  generation: 5"),
			assume: "hash=7419af7f rolloutHash=11111111 rolloutHashWithoutVersion=22222222 version=4.18.5",
		},
		{name: "a change waits, nothing rolls", manifest: sampleSettled, assume: editAssumed},
		{
			name: "completed drift with another deployed payload", manifest: sampleSettled, edits: deployedB, want: []string{"warning"},
			assume: "hash=8d3fc104 rolloutHash=9db67280 rolloutHashWithoutVersion=38c2a3cd version=4.18.5",
		},
		{name: "the three signs of completed drift", manifest: sampleSettled, edits: slices.Concat(deployedB, drift), want: []string{"warning"}},
		{name: "which payload is effective is not known", manifest: sampleSettled, edits: eitherDrift, want: []string{"skip current-hash"}},
		{name: "no workload in the input", manifest: samplePool + sampleSecrets, want: []string{"skip workload"}},
		{name: "no workload at all", manifest: samplePool + otherWorkload},
	})
}
