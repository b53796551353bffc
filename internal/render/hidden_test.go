package render_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func TestWhatAHiddenInputMayReach(t *testing.T) {
	reachesFields := []render.Gap{{Bounds: render.Bounds{Extent: render.OnlyFields}}}
	holds := func(links ...kinds.Link) []render.Gap {
		return []render.Gap{{Bounds: render.Bounds{Extent: render.OnlyListed, Listed: links}}}
	}
	workload, widgets := pipelinetest.Object(deployment, "name: a", ""), kinds.Link{Group: widget.Group, Kind: widget.Kind, Name: "a"}
	for name, tc := range map[string]struct {
		objects                    string
		literal, remote, unbounded bool
		content                    manifest.Content
		gaps, want                 []render.Gap
	}{
		"the fields of a pool":                      {objects: anyPool, want: reachesFields},
		"those of a unit":                           {objects: fluxUnit("child", ""), want: reachesFields},
		"pools that the files of the unit may give": {objects: workload, content: manifest.Machines, want: reachesFields},
		"pools that other values may give":          {objects: workload, unbounded: true, want: reachesFields},
		"nothing in a download without pools":       {objects: workload, content: render.AnyContent, remote: true},
		"nothing in a workload":                     {objects: workload},
		"a ConfigMap from a template":               {objects: variable("1"), want: holds(kinds.Link{Kind: "ConfigMap", Name: "sizes"})},
		"no ConfigMap from a plain file":            {objects: variable("1"), literal: true},
		"the Secret of a SealedSecret":              {objects: pipelinetest.Object(sealedSecret, "name: a", ""), want: holds(kinds.Link{Kind: "Secret", Name: "a"})},
		"a kind that machineKinds may name":         {objects: pipelinetest.Object(widget, "name: a", ""), want: holds(widgets)},
		"such kinds that are not rendered": {
			gaps: holds(widgets, kinds.Link{Kind: "ConfigMap"}, render.AnyCustomKind), want: holds(widgets, render.AnyCustomKind),
		},
		"what an assumption rules out": {
			gaps: []render.Gap{{Bounds: render.Bounds{Assumption: "no pools"}}}, want: []render.Gap{{Bounds: render.Bounds{Extent: render.OnlyListed, Assumption: "no pools"}}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := (&render.Graph{Renderer: new(render.Renderer)}).NewRecipe(discover.Candidate{})
			r.Content, r.Remote = tc.content, tc.remote
			r.AddStep(func(out *render.Output) {
				*out = render.Output{Objects: outputOf(t, tc.objects).Objects, Gaps: tc.gaps, Unbounded: tc.unbounded}
				for _, o := range out.Objects {
					if !tc.literal {
						o.Origin.Template = "templates/a.yaml"
					}
				}
			})
			r.HiddenInput("hidden", "token")
			var got []render.Gap
			for _, gap := range r.RunSteps().Gaps[len(tc.gaps):] {
				assert.Equal(t, render.MattersIfChanged, gap.Cause)
				got = append(got, render.Gap{Bounds: render.Bounds{Extent: gap.Extent, Listed: gap.Listed, Assumption: gap.Assumption}})
			}
			assert.Equal(t, tc.want, got)
		})
	}
}

func TestWhichKindsMayBeInHouse(t *testing.T) {
	for name, tc := range map[string]struct {
		kind model.GroupKind
		want bool
	}{
		"that of an unknown operator":          {widget, true},
		"not a pool":                           {pipelinetest.Pool, false},
		"not a unit":                           {manifest.HelmRelease, false},
		"not a CRD":                            {model.CRDKind, false},
		"not a new kind of a built-in group":   {model.GroupKind{Group: "apps", Kind: "Widget"}, false},
		"not a built-in kind in another group": {model.GroupKind{Group: "example.com", Kind: "Ingress"}, false},
	} {
		t.Run(name, func(t *testing.T) { assert.Equal(t, tc.want, render.IsUnknownCustomKind(tc.kind)) })
	}
}
