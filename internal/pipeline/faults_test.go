package pipeline_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func TestWhichGapsEndARunWithoutABase(t *testing.T) {
	pools := &render.Unit{ID: render.ID{Kind: string(discover.Chart)}, Content: manifest.Machines}
	addOn := &render.Unit{ID: render.ID{Kind: string(discover.Chart)}, Content: manifest.ConfigMapsAndSecrets}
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
		assert.Equal(t, tc.fatal, pipeline.IsFatalGap(tc.unit, tc.gap), name)
	}
}

func TestHowAGapIsDescribed(t *testing.T) {
	layout := func(kind discover.Kind) *render.Unit {
		return &render.Unit{ID: render.ID{Kind: string(kind), Name: "pools"}}
	}
	defined := &render.Unit{ID: render.ID{Kind: "Kustomization", Namespace: "default", Name: "pools"}, Definition: new(render.Object)}
	for name, tc := range map[string]struct {
		unit  *render.Unit
		cause render.Cause
		want  string
	}{
		"the position says enough for a manifest": {layout(discover.Manifests), render.Broken, "why"},
		"a kustomization is named":                {layout(discover.Kustomize), render.Broken, "Kustomize pools was not rendered: why"},
		"it says enough for a link":               {layout(discover.Link), render.Broken, "why"},
		"a chart is named":                        {layout(discover.Chart), render.Broken, string(discover.Chart) + " pools was not rendered: why"},
		"a unit of Flux is named":                 {defined, render.Unavailable, "Kustomization default/pools was not rendered: why"},
		"a latent gap leaves the unit rendered":   {defined, render.MattersIfChanged, "Kustomization default/pools was not fully evaluated: why"},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.want, pipeline.DescribeGap(tc.unit, render.Gap{Cause: tc.cause, Reason: "why"}))
		})
	}
}

func TestTheErrorOfAGap(t *testing.T) {
	defined := &render.Unit{ID: render.ID{Kind: "HelmRelease", Namespace: "default", Name: "pools"}, Definition: new(render.Object)}
	for name, tc := range map[string]struct {
		unit  *render.Unit
		cause render.Cause
		want  string
	}{
		"it has the file and the line":          {new(render.Unit), render.Broken, "a.yaml:3: why"},
		"it names the unit that reads the file": {defined, render.Broken, "a.yaml:3: why (in HelmRelease default/pools)"},
		"it has advice if the input is valid":   {new(render.Unit), render.Unavailable, "a.yaml:3: why; how"},
	} {
		t.Run(name, func(t *testing.T) {
			err := pipeline.Fault(tc.unit, render.Gap{Position: model.Position{File: "a.yaml", Line: 3}, Cause: tc.cause, Reason: "why", Advice: render.Advice{Remedy: model.Advise("how")}, Err: tree.ErrLimit})
			require.EqualError(t, err, tc.want)
			assert.ErrorIs(t, err, tree.ErrLimit)
		})
	}
}
