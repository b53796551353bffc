package render_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func TestWhichUnitsShareAChart(t *testing.T) {
	app := func(name, chartName, version string) string {
		return pipelinetest.Object(manifest.Application, "name: "+name, "source: {repoURL: 'https://charts.example.com', chart: "+chartName+", targetRevision: "+version+"}")
	}
	all := repository{files: file("apps.yaml", app("old", "pool", "1.0.0"), app("new", "pool", "2.0.0"), app("other", "web", "1.0.0"))}.graph(t).Units()
	old := named(t, all, "old")
	assert.True(t, old.SharesChart(named(t, all, "new")))
	assert.False(t, old.SharesChart(named(t, all, "other")))
	assert.False(t, old.SharesChart(render.Plain(nil)))

	assert.True(t, old.Remote())
	assert.False(t, named(t, all, "apps.yaml").Remote())
}
