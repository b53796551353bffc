package cases

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
)

// TestNothingRollsWithoutAChange compares manifests with themselves, written with and
// without the v of versions: whatever they hold, that replaces no machine.
func TestNothingRollsWithoutAChange(t *testing.T) {
	files, err := filepath.Glob(filepath.Join(root, "*", "*", "*", "*.yaml"))
	require.NoError(t, err)
	compared := 0
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		if !strings.Contains(string(text), "cluster.x-k8s.io/") || strings.Contains(string(text), "\nstatus:") {
			continue // what is observed can be under way
		}
		compared++
		t.Run(strings.TrimPrefix(file, root+"/"), func(t *testing.T) {
			sweep.SkipUnlessIncluded(t)
			t.Parallel()
			dir := t.TempDir()
			bare := strings.ReplaceAll(string(text), "version: v1.", "version: 1.")
			require.NoError(t, os.WriteFile(filepath.Join(dir, "a.yaml"), text, 0o600))
			require.NoError(t, os.WriteFile(filepath.Join(dir, "b.yaml"), []byte(bare), 0o600))
			for _, pair := range [][]string{{"a.yaml", "a.yaml"}, {"b.yaml", "b.yaml"}} {
				a, err := pool.run(request{dir, []string{"check", "-f", pair[0], "--base", pair[1], "-o", "json"}, nil})
				require.NoError(t, err)
				if a.Code > 1 {
					continue
				}
				var out struct {
					Rollouts []struct{ Kind, Name, Rolls string }
				}
				require.NoError(t, json.Unmarshal(a.Stdout, &out))
				assert.False(t, slices.ContainsFunc(out.Rollouts, func(r struct{ Kind, Name, Rolls string }) bool { return r.Rolls == "yes" }), "%v: %+v", pair, out.Rollouts)
			}
		})
	}
	assert.Greater(t, compared, 50)
}
