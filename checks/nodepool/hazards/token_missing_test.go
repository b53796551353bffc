package hazards

import (
	"slices"
	"testing"
)

func TestTokenMissing(t *testing.T) {
	noToken := []string{"name: token-workers-c3481e6f", "name: token-workers-00000000"}
	testRule(t, tokenMissing, []hazardCase{
		{name: "there", manifest: sampleSettled},
		{name: "of the deployed payload", manifest: sampleSettled, edits: noToken, want: []string{"error token-workers-c3481e6f"}},
		{name: "no list", manifest: samplePool + sampleWorkload, want: []string{"skip secrets"}},
		{name: "of a payload that is about to be made", manifest: sampleSettled, assume: editAssumed},
		{
			name: "of the effective payload, but the pass is blocked", manifest: sampleSettled, assume: editAssumed,
			edits: addCondition("ValidReleaseImage", "False", "ValidationFailed", ""), want: []string{"error token-workers-8d3fc104"},
		},
		{name: "being deleted", manifest: sampleSettled, edits: append(slices.Clone(noToken), deleted...)},
	})
}
