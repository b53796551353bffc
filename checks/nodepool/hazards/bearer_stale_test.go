package hazards

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

func TestBearerStale(t *testing.T) {
	manifest := func(userData, token string) string {
		return textedit.First(sampleSettled, userDataItemStart, token+userDataItemStart) + userData
	}
	rotated := "  data: {token: bmV3ZXN0, old_token: ZXhhbXBsZS10b2tlbg==}\n"
	stale := []string{"error user-data-workers-c3481e6f"}
	testRule(t, bearerStale, []hazardCase{
		{name: "current", manifest: manifest(freshUserData, sampleToken)},
		{name: "one rotation behind", manifest: manifest(freshUserData, rotated), want: []string{"warning user-data-workers-c3481e6f"}},
		{name: "two rotations behind", manifest: manifest(staleUserData, rotated), want: stale},
		{name: "never rotated", manifest: manifest(staleUserData, sampleToken), want: stale},
		{name: "elided token", manifest: manifest(staleUserData, "  stringData: {token: 36 bytes long}\n")},
		{name: "elided token, payloads asked for", manifest: manifest(staleUserData, "  stringData: {token: 36 bytes long}\n"), payloads: true, want: []string{"skip payloads"}},
		{name: "no data", manifest: sampleSettled},
		{name: "no data, payloads asked for", manifest: sampleSettled, payloads: true, want: []string{"skip payloads"}},
		{name: "broken user-data", manifest: manifest("  stringData: {value: '{'}\n", sampleToken), payloads: true, want: []string{"skip payloads"}},
		{name: "being deleted", manifest: manifest(staleUserData, sampleToken), edits: deleted},
	})
}
