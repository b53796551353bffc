package hazards

import "testing"

func TestExpiryPushed(t *testing.T) {
	retired := func(name, created, expires string) string {
		return secretItem("token-workers-"+name, created, "ignition-token-expiration-timestamp: "+expires)
	}
	old, soon := "2026-08-01T09:00:00Z", "2026-09-20T12:30:00Z"
	testRule(t, expiryPushed, []hazardCase{
		{name: "two old ones", manifest: sampleSettled + retired("334d04d7", old, soon) + retired("7419af7f", old, "2026-09-20T12:31:00Z"), want: []string{"warning"}},
		{name: "one was just retired", manifest: sampleSettled + retired("334d04d7", old, soon)},
		{name: "one is more than a minute off", manifest: sampleSettled + retired("334d04d7", old, soon) + retired("7419af7f", old, "2026-09-20T12:31:01Z")},
		{name: "one is new", manifest: sampleSettled + retired("334d04d7", old, soon) + retired("7419af7f", "2026-09-20T09:00:00Z", soon)},
		{
			name: "one is of the effective payload", manifest: sampleSettled + retired("334d04d7", old, soon),
			edits: []string{"last-token-generation-time: 2026-09-20T08:00:00Z", "ignition-token-expiration-timestamp: " + soon},
		},
		{name: "unreadable marks", manifest: sampleSettled + retired("334d04d7", old, "soon") + retired("7419af7f", old, "soon")},
		{name: "no list", manifest: samplePool + sampleWorkload, want: []string{"skip secrets"}},
	})
}
