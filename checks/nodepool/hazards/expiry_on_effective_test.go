package hazards

import (
	"slices"
	"testing"
)

func TestExpiryOnEffective(t *testing.T) {
	mark := []string{"last-token-generation-time: 2026-09-20T08:00:00Z", "ignition-token-expiration-timestamp: 2026-09-20T12:00:00Z"}
	testRule(t, expiryOnEffective, []hazardCase{
		{name: "no mark", manifest: sampleSettled},
		{name: "marked", manifest: sampleSettled, edits: mark, want: []string{"warning token-workers-c3481e6f"}},
		{name: "marked and paused", manifest: sampleSettled, edits: append(slices.Clone(mark), pausedNow...), assume: sameAssumed, want: []string{"warning token-workers-c3481e6f"}},
		{name: "another payload became effective", manifest: sampleSettled, edits: mark, assume: editAssumed},
		{name: "being deleted", manifest: sampleSettled, edits: append(slices.Clone(mark), deleted...)},
	})
}
