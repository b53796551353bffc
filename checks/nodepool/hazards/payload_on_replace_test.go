package hazards

import "testing"

func TestPayloadOnReplace(t *testing.T) {
	with := sampleSettled + "  data: {payload: eA==}\n" + secretItem("token-workers-334d04d7", "2026-08-01T09:00:00Z") + "  data: {payload: eA==}\n"
	testRule(t, payloadOnReplace, []hazardCase{
		{name: "on a token", manifest: with, want: []string{"info"}},
		{name: "on user-data only", manifest: sampleSettled + "  data: {payload: eA==}\n"},
		{name: "in place", manifest: with, edits: inPlace},
		{name: "no list", manifest: samplePool, want: []string{"skip secrets"}},
	})
}
