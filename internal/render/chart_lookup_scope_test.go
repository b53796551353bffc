package render_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// Outside a git repository, the tree around the named folder is the whole disk.
func TestLookupSearchesOnlyTheInput(t *testing.T) {
	const chart = `-- fleet/chart/Chart.yaml --
{apiVersion: v2, name: pool, version: 1.0.0}
-- fleet/chart/templates/a.yaml --
{{ $versions := lookup "v1" "ConfigMap" "fleet" "versions" }}
`
	dependsOn := func(file string) string {
		in := render.Input{Tree: pipelinetest.Tree(chart + file), Paths: []string{"fleet"}, Roots: []string{"fleet"}}
		g, err := pipelinetest.Options().Renderer().Graph(t.Context(), in)
		require.NoError(t, err)
		return g.Units()[0].PossibleInputsDigest
	}
	assert.Equal(t, dependsOn(""), dependsOn("-- elsewhere/a.yaml --\na: b\n"))
	assert.NotEqual(t, dependsOn(""), dependsOn("-- fleet/a.yaml --\na: b\n"))
}
