package pipeline_test

import (
	"context"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	files "github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

func TestWhichGapsEndARunWithoutABase(t *testing.T) {
	pools := &render.Unit{ID: render.ID{Kind: string(discover.Chart)}, Content: manifest.Machines}
	addOn := &render.Unit{ID: render.ID{Kind: string(discover.Chart)}, Content: manifest.Values}
	file := &render.Unit{ID: render.ID{Kind: string(discover.Manifests)}}
	for name, tc := range map[string]struct {
		unit  *render.Unit
		gap   render.Gap
		fatal bool
	}{
		"a broken unit of pools":        {pools, render.Gap{Cause: render.Broken}, true},
		"a broken manifest":             {file, render.Gap{Cause: render.Broken}, true},
		"an add-on past a limit":        {addOn, render.Gap{Cause: render.Broken, Err: tree.ErrLimit}, true},
		"not another broken add-on":     {addOn, render.Gap{Cause: render.Broken}, false},
		"not an excluded unit":          {pools, render.Gap{Cause: render.Broken, Excluded: true}, false},
		"not a chart that needs values": {pools, render.Gap{Cause: render.RejectsValues}, false},
		"not a missing download":        {pools, render.Gap{}, false},
	} {
		assert.Equal(t, tc.fatal, pipeline.Fatal(tc.unit, tc.gap), name)
	}
}

func TestWhenAnotherRepositoryIsNeeded(t *testing.T) {
	deployment := pipelinetest.Object(checks.GroupKind{Group: "apps", Kind: "Deployment"}, "name: web", "replicas: 1")
	custom := pipelinetest.Object(checks.GroupKind{Group: "example.com", Kind: "Widget"}, "name: web", "replicas: 1")
	for name, tc := range map[string]struct {
		objects string
		edit    [2]string
		needed  bool
	}{
		"not for documentation":                  {deployment, [2]string{"our fleet", "the fleet"}, false},
		"not for a workload":                     {deployment, addReplica, false},
		"it may define a custom kind":            {custom, addReplica, true},
		"its units may read a ConfigMap":         {configMap("banner"), editBanner, true},
		"its units may patch a pool":             {workers + template + cluster, addReplica, true},
		"it may generate a unit for each folder": {deployment, [2]string{"-- README.md --", "-- new/README.md --\n-- README.md --"}, true},
	} {
		t.Run(name, func(t *testing.T) {
			var asked atomic.Bool
			// As in a check, the parser drops workloads.
			options, _ := files.Options{Namespace: "default", Kinds: func(gk checks.GroupKind) bool { return gk.Group != "apps" }}.Pipeline()
			options.Remote = pipelinetest.Published(t, nil)
			options.Remote.Git = func(context.Context, string, string) (string, string, error) {
				asked.Store(true)
				return "", "", fetch.ErrDisabled
			}
			shared := "-- fleet/shared.yaml --\n" + source("GitRepository", "shared", "https://git.example.com/shared") +
				pipelinetest.Object(manifest.Kustomization, "name: shared", "path: ./elsewhere, sourceRef: {kind: GitRepository, name: shared}")
			base, head := edited(t, fleet(tc.objects)+shared, tc.edit)
			rendersOther(t, options, base, head)
			assert.Equal(t, tc.needed, asked.Load())
		})
	}
}
