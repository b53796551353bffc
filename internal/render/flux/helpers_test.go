package flux_test

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

var file = pipelinetest.File

func pool(name string) string { return pipelinetest.Object(pipelinetest.Pool, "name: "+name, "") }

// sized is the pool "workers" with a size, which may be a variable or an action.
func sized(size string) string {
	return textedit.First(workers, "{replicas: 1}", "\n  size: "+size)
}

func unitOf(t *testing.T, files string) *render.Unit {
	t.Helper()
	return pipelinetest.Unit(t, pipelinetest.Options(), files, "u")
}

func unitIn(t *testing.T, options pipeline.Options, in render.Input, files string) *render.Unit {
	t.Helper()
	return pipelinetest.UnitIn(t, options, in, files, "u")
}

var delivered = pipelinetest.Delivered

// localRelease is a HelmRelease of a chart in this repository, with one template.
func localRelease(template, chartSpec, spec string) string {
	return pipelinetest.Chart("pool", template) + file("flux.yaml", pipelinetest.Object(manifest.HelmRelease, "name: u", "chart: {spec: {chart: ./pool, "+chartSpec+"}}, "+spec))
}
