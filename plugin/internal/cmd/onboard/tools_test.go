package onboard

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func TestWarningsAboutToolsThatAreNotRun(t *testing.T) {
	overlay := func(kind string) string {
		return pipelinetest.File("ytt/a.yaml", `#@overlay/match by=overlay.subset({"kind": "`+kind+`"})`+"\n---\nspec: {}\n")
	}
	app := func(folder string) string {
		return pipelinetest.File("app.yaml", pipelinetest.Object(manifest.KappApp, "name: a", "fetch: [{git: {subPath: "+folder+"}}]"))
	}
	pool := pipelinetest.Workers("replicas: 1")
	folders := pipelinetest.File("pools/a.yaml", pool) + pipelinetest.File("dns/a.yaml", "ttl: 1\n")
	for files, want := range map[string]string{
		overlay("MachineDeployment"):            "pools depend on ytt, which the gate does not run (ytt/a.yaml)",
		app("pools"):                            "pools depend on kapp-controller",
		pipelinetest.File("pool.yaml.j2", pool): "pools depend on a template engine",
		overlay("Deployment") + app("dns"):      "",
	} {
		g, err := pipelinetest.Options().Renderer().Graph(t.Context(), render.Input{Tree: pipelinetest.Tree(folders + files), Paths: []string{"."}})
		require.NoError(t, err)
		side := &pipeline.Side{Graphs: []*render.Graph{g}}
		require.NoError(t, side.Render(func(*render.Unit) bool { return true }))

		warnings := strings.Join(toolWarnings(side, strings.TrimSpace), "\n")
		assert.Contains(t, warnings, want, files)
		assert.Equal(t, want == "", warnings == "", warnings)
	}
}
