package check

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

func TestManyPoolsOfOneClusterFitAScreen(t *testing.T) {
	const sync = `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: pools, namespace: default}
spec: {path: ./pools, prune: false, sourceRef: {kind: GitRepository, name: flux-system}}
`
	side := func(dir, zone string, pools int) string {
		text := fmt.Sprintf("-- %[1]s/sync.yaml --\n%[2]s-- %[1]s/pools/all.yaml --\n", dir, sync)
		for i := range pools {
			text += "---\n" + strings.Replace(fixture.ZonedPool, "md-0", fmt.Sprint("md-", i), 1) + zone + "\n"
		}
		return text
	}
	dir := t.TempDir()
	fixture.Unpack(t, dir, side("base", "a", 80)+side("new", "b", 40))
	t.Chdir(dir)
	var out strings.Builder
	require.Equal(t, program.ExitFindings, plugin.Main(t.Context(), strings.Fields("rollout-pin check -f new --base base --no-rollout"), strings.NewReader(""), &out, &out), out.String())
	assert.Contains(t, out.String(), "Replaced: 40,000 machines in 40 pools")
	assert.Contains(t, out.String(), "And 35 more like these")
	assert.LessOrEqual(t, strings.Count(out.String(), "\n"), 40, out.String())
}
