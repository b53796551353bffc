package hazards

import "testing"

func TestExpiredLingering(t *testing.T) {
	retired := func(expires string) string {
		return sampleSettled + secretItem("token-workers-334d04d7", "2026-08-01T09:00:00Z", "ignition-token-expiration-timestamp: "+expires)
	}
	testRule(t, expiredLingering, []hazardCase{
		{name: "not over", manifest: retired("2026-09-20T10:30:01Z")},
		{name: "over this second", manifest: retired("2026-09-20T10:30:00Z"), want: []string{"info token-workers-334d04d7"}},
		{name: "twelve hours", manifest: retired("2026-09-19T22:30:00Z"), want: []string{"info token-workers-334d04d7"}},
		{name: "more", manifest: retired("2026-09-19T22:29:59Z"), want: []string{"warning token-workers-334d04d7"}},
		{name: "unreadable counts as over", manifest: retired("tomorrow"), want: []string{"info token-workers-334d04d7"}},
		{
			name: "of the effective payload", manifest: sampleSettled,
			edits: []string{"last-token-generation-time: 2026-09-20T08:00:00Z", "ignition-token-expiration-timestamp: 2026-09-18T12:00:00Z"},
		},
	})
}
