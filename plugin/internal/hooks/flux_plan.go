package hooks

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Plan renders the artifact with the live Kustomization. trust is told the URLs of the
// live sources, before anything is fetched from them.
func (r *Reconciliation) Plan(ctx context.Context, renderer *render.Renderer, trust func(url string)) (*Plan, error) {
	owners, err := readOwners(ctx, r.read, r.kustomization, isFluxUnit)
	if err != nil {
		return nil, err
	}
	sources := &liveSources{Reconciliation: r, ctx: ctx, trust: trust}
	graph, err := renderer.Graph(ctx, render.Input{
		Tree: r.Files, Objects: []*model.Object{r.kustomization},
		Live: &render.Live{Get: sources.get, Artifact: sources.artifact, Chart: sources.chart},
	})
	if err != nil {
		return nil, err
	}
	side := &pipeline.Side{Graphs: []*render.Graph{graph}}
	local := func(u *render.Unit) bool { return u.Definition != nil && u.Destination == "" }
	if err := side.Render(local); err != nil {
		return nil, err
	}
	plan := &Plan{units: lists.Filter(side.Units(), local), owners: owners, unchanged: map[render.ID]bool{}}
	if len(plan.units) == 0 {
		return nil, fmt.Errorf("%s was not rendered", describe(r.kustomization.Reference()))
	}
	desired := plan.Desired()
	for _, u := range plan.units {
		plan.unchanged[u.ID] = len(u.Inputs) == 0 && sources.isApplied(u.Definition.Object, desired)
	}
	plan.secrets = lists.Pick(secretRefs(owners), func(ref model.Reference) (*model.Object, bool) {
		secret, _ := sources.get(ref) // the render reports a refusal, if it needs the Secret
		return secret, secret != nil
	})
	plan.Warnings = r.warnings(plan.units, desired, r.get(ctx))
	plan.dropIdleReleases()
	return plan, nil
}

// isApplied reports whether the cluster already has a unit's definition, source and values.
func (s *liveSources) isApplied(definition *model.Object, desired *model.Snapshot) bool {
	source := SourceOf(definition)
	if source == s.source || !isFluxUnit(definition.Reference()) {
		return false
	}
	return !slices.ContainsFunc(append(valueRefs(definition), definition.Reference(), source), func(ref model.Reference) bool {
		next, rendered := desired.Get(ref.GroupKind, ref.Namespace, ref.Name)
		if !rendered || ref.GroupKind == manifest.Secret && next.Mentions(manifest.Ciphertext) {
			return false // The render took the live one.
		}
		live, _ := s.get(ref)
		return live == nil || !sameSpec(next.Find("spec"), live.Find("spec")) || !maps.Equal(manifest.Data(next), manifest.Data(live))
	})
}

// dropIdleReleases leaves out the pools of HelmReleases that will not be upgraded. Their
// drift, or a random value in their chart, would otherwise block every commit.
func (p *Plan) dropIdleReleases() {
	for _, u := range p.units {
		i := slices.IndexFunc(p.owners, func(o *owner) bool { return unitID(o.Object) == u.ID })
		if i <= 0 || u.Kind != manifest.HelmRelease.Kind || !p.unchanged[u.ID] || u.Parent == nil {
			continue
		}
		live := p.owners[i]
		const forceAt = "reconcile.fluxcd.io/forceAt"
		request, forced := u.Definition.Annotation(forceAt)
		handled, _ := live.Annotation(forceAt)
		if unitID(live.parent.Object) == u.Parent.ID && len(live.Get("status", "history").Items()) > 0 && (!forced || request == handled) {
			p.Idle++
			u.Objects, live.idle = nil, true
		}
	}
}

// warnings lists the ways around the gate that this setup has.
func (r *Reconciliation) warnings(units []*render.Unit, desired *model.Snapshot, live getter) (warnings []string) {
	// A dependency counts as the revision defines it.
	next := func(ref model.Reference) *model.Object {
		if object, rendered := desired.Get(ref.GroupKind, ref.Namespace, ref.Name); rendered {
			return object
		}
		return live(ref)
	}
	if r.Warning != "" {
		warnings = append(warnings, r.Warning)
	}
	for _, u := range units {
		if !slices.ContainsFunc(u.Objects, func(o *render.Object) bool { return kinds.Describes(o.GroupKind()) }) {
			continue
		}
		def := u.Definition.Object
		waits := dependsOn(def, next, r.runner, r.kustomization.Reference(), runnerOf(def))
		if def.Reference() != r.kustomization.Reference() && SourceOf(def) == r.source && !waits {
			warnings = append(warnings, u.String()+" reads the source by itself, so Flux applies edits of its files without waiting for this result. Fix: "+waitAdvice(def, r.runner)+".")
		}
		for _, ref := range valueRefs(def) {
			if next, rendered := desired.Get(ref.GroupKind, ref.Namespace, ref.Name); rendered && next.Mentions(manifest.Ciphertext) {
				warnings = append(warnings, describe(ref)+" is encrypted, so "+u.String()+" was rendered with its live values. An edit of them was not checked.")
			}
		}
	}
	return warnings
}
