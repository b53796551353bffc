package nodepool

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/manifests"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func manifestSnapshot(t testing.TB, text string) *model.Snapshot {
	t.Helper()
	s, err := manifests.Read(text)
	require.NoError(t, err)
	return s
}

// explainedWith explains the only pool of a manifest in which pairs of text are
// replaced.
func explainedWith(t *testing.T, manifest string, edits ...string) *Pool {
	t.Helper()
	for i := 0; i < len(edits); i += 2 {
		require.Contains(t, manifest, edits[i], "the edit must hit something")
	}
	s := manifestSnapshot(t, strings.NewReplacer(edits...).Replace(manifest))
	return explained(t, s, Parameters{Now: time.Date(2026, 9, 20, 10, 30, 0, 0, time.UTC)})
}
