package hazards

import "testing"

func TestRotationOverdue(t *testing.T) {
	rotated := func(at string) []string { return []string{"2026-09-20T08:00:00Z", at} }
	testRule(t, rotationOverdue, []hazardCase{
		{name: "fresh", manifest: sampleSettled},
		{name: "eleven hours to the second", manifest: sampleSettled, edits: rotated("2026-09-19T23:30:00Z")},
		{name: "a second more", manifest: sampleSettled, edits: rotated("2026-09-19T23:29:59Z"), want: []string{"warning token-workers-c3481e6f"}},
		{name: "fractions of a second", manifest: sampleSettled, edits: rotated("2026-09-19T23:29:59.999999999Z"), want: []string{"warning token-workers-c3481e6f"}},
		{name: "not recorded", manifest: sampleSettled, edits: rotated("\"\"")},
		{name: "of a retired payload", manifest: sampleSettled + secretItem("token-workers-334d04d7", "2026-08-01T09:00:00Z", "last-token-generation-time: 2026-08-01T09:00:00Z")},
		{name: "no secrets", manifest: samplePool + sampleWorkload, want: []string{"skip secrets"}},
		{name: "no certain payload", manifest: sampleSettled, edits: eitherDrift, want: []string{"skip current-hash"}},
	})
}
