package flux_test

import (
	"cmp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func file(name string, content ...string) string {
	return "-- " + name + " --\n" + strings.Join(content, "") + "\n"
}

func pool(name string) string { return pipelinetest.Object(pipelinetest.Pool, "name: "+name, "") }

// sized is the pool "workers" with a size, which may be a variable or an action.
func sized(size string) string {
	return strings.Replace(workers, "{replicas: 1}", "\n  size: "+size, 1)
}

func unitOf(t *testing.T, files string) *render.Unit {
	t.Helper()
	return pipelinetest.Unit(t, pipelinetest.Options(), files, "u")
}

// unitIn renders the unit "u" of an input, with files in txtar format unless it has a tree.
func unitIn(t *testing.T, options pipeline.Options, in render.Input, files string) *render.Unit {
	t.Helper()
	in.Paths, in.Tree = []string{"."}, cmp.Or(in.Tree, pipelinetest.Tree(files))
	g, err := options.Renderer().Graph(t.Context(), in)
	require.NoError(t, err)
	require.NoError(t, g.Complete(g.Units()))
	found := lists.Filter(g.Units(), func(u *render.Unit) bool { return u.Name == "u" })
	require.Len(t, found, 1)
	return found[0]
}

// delivered lists the names of the objects of a unit, and then the reasons of its gaps.
func delivered(u *render.Unit) []string {
	names := lists.Map(u.Objects, func(o *render.Object) string { return o.Name })
	return append(names, lists.Map(u.Gaps, func(gap render.Gap) string { return gap.Reason })...)
}

// localRelease is a HelmRelease of a chart in this repository, with one template.
func localRelease(template, chartSpec, spec string) string {
	return pipelinetest.Chart("pool", template) + file("flux.yaml", pipelinetest.Object(manifest.HelmRelease, "name: u", "chart: {spec: {chart: ./pool, "+chartSpec+"}}, "+spec))
}
