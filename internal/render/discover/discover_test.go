package discover_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
)

func TestFind(t *testing.T) {
	pool := pipelinetest.Object(pipelinetest.Pool, "name: a", "")
	text := "-- app/kustomization.yaml --\nresources: []\n-- chart/Chart.yaml --\nname: c\n-- bundle/fleet.yaml --\n{}\n-- values.yaml --\na: 1\n"
	for _, name := range []string{"app/spare.yaml", "chart/templates/a.yaml", ".hidden/a.yaml", "skipped/a.yaml", "flux/kustomization.yaml", "a.txt"} {
		text += "-- " + name + " --\n" + pool
	}
	found := discover.Find(pipelinetest.Tree(text), pipelinetest.Store(), discover.Options{
		Paths: []string{"."}, Skip: func(name string) bool { return name == "skipped" },
	}).Candidates
	require.Equal(t, []discover.Candidate{
		{Kind: discover.Kustomize, File: "app/kustomization.yaml"},
		{Kind: discover.Manifests, File: "app/spare.yaml", Unlisted: true},
		{Kind: discover.Fleet, File: "bundle/fleet.yaml"},
		{Kind: discover.Chart, File: "chart/Chart.yaml"},
		{Kind: discover.Manifests, File: "flux/kustomization.yaml"},
		{Kind: discover.Values, File: "values.yaml"},
	}, found)
}
