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

// Plan renders the artifact that Flux is about to apply, into units: the checked Kustomization, and the
// Kustomizations and HelmReleases that it applies. Their live objects are the owners. allowHost is
// called with the URL of each live source, before anything is fetched from it.
func (r *Reconciliation) Plan(ctx context.Context, renderer *render.Renderer, allowHost func(url string)) (*Plan, error) {
	owners, err := readOwners(ctx, r.read, r.kustomization, isFluxUnit)
	if err != nil {
		return nil, err
	}

	sources := &liveSources{Reconciliation: r, ctx: ctx, allowHost: allowHost}
	graph, err := renderer.Graph(ctx, render.Input{
		Tree: r.Files, Objects: []*model.Object{r.kustomization},
		Live: &render.Live{Get: sources.get, Artifact: sources.artifact, Chart: sources.chart},
	})
	if err != nil {
		return nil, err
	}

	side := &pipeline.Side{Graphs: []*render.Graph{graph}}
	appliesToThisCluster := func(u *render.Unit) bool { return u.Definition != nil && u.Destination == "" }
	if err := side.Render(appliesToThisCluster); err != nil {
		return nil, err
	}

	plan := &Plan{units: lists.Filter(side.Units(), appliesToThisCluster), owners: owners, unchangedUnits: map[render.ID]bool{}}
	if len(plan.units) == 0 {
		return nil, fmt.Errorf("%s was not rendered", describeRef(r.kustomization.Reference()))
	}

	// A unit is unchanged if it reads no file of the artifact (Inputs), and its objects equal the live
	// ones.
	desired := plan.Desired()
	for _, u := range plan.units {
		plan.unchangedUnits[u.ID] = len(u.InputFiles) == 0 && sources.isUpToDate(u.Definition.Object, desired)
	}

	plan.secrets = lists.FilterMap(secretRefs(owners), func(ref model.Reference) (*model.Object, bool) {
		secret, _ := sources.get(ref) // If the render needs the Secret, it reports the error.
		return secret, secret != nil
	})
	plan.Warnings = r.warnings(plan.units, desired, r.lenientGetter(ctx))
	plan.dropIdleReleases()
	return plan, nil
}

// isUpToDate reports whether the rendered definition, source and values of a unit equal the live ones.
// A unit of the gated source is never up to date, as its files may have changed.
func (s *liveSources) isUpToDate(definition *model.Object, desired *model.Snapshot) bool {
	source := SourceOf(definition)
	if source == s.source || !isFluxUnit(definition.Reference()) {
		return false
	}

	differsFromLive := func(ref model.Reference) bool {
		next, rendered := desired.Get(ref.GroupKind, ref.Namespace, ref.Name)
		if !rendered || ref.GroupKind == manifest.Secret && next.Mentions(manifest.CiphertextPrefix) {
			return false // The render used the live object.
		}
		live, _ := s.get(ref)
		return live == nil || !sameSpec(next.Find("spec"), live.Find("spec")) || !maps.Equal(manifest.DecodedData(next), manifest.DecodedData(live))
	}
	return !slices.ContainsFunc(append(valueRefs(definition), definition.Reference(), source), differsFromLive)
}

// dropIdleReleases removes the objects of the HelmReleases that Flux will not upgrade. Otherwise their
// drift, or a random value in their chart, would block every commit.
func (p *Plan) dropIdleReleases() {
	for _, u := range p.units {
		i := slices.IndexFunc(p.owners, func(o *owner) bool { return unitID(o.Object) == u.ID })
		isNested := i > 0 && u.Parent != nil // The first owner is the gated Kustomization.
		if !isNested || u.Kind != manifest.HelmRelease.Kind || !p.unchangedUnits[u.ID] {
			continue
		}

		live := p.owners[i]
		const forceAt = "reconcile.fluxcd.io/forceAt"
		forceRequest, forced := u.Definition.Annotation(forceAt)
		handledForceRequest, _ := live.Annotation(forceAt)
		forcesUpgrade := forced && forceRequest != handledForceRequest
		sameParent := unitID(live.parent.Object) == u.Parent.ID
		isInstalled := len(live.Get("status", "history").Items()) > 0
		if sameParent && isInstalled && !forcesUpgrade {
			p.IdleReleases++
			u.Objects = nil
			live.isNotUpgraded = true
		}
	}
}

// warnings describes the ways in which a change can reach machines without being checked.
func (r *Reconciliation) warnings(units []*render.Unit, desired *model.Snapshot, live objectGetter) (warnings []string) {
	// Dependencies are looked up as the new revision defines them.
	renderedOrLive := func(ref model.Reference) *model.Object {
		if object, rendered := desired.Get(ref.GroupKind, ref.Namespace, ref.Name); rendered {
			return object
		}
		return live(ref)
	}
	if r.Warning != "" {
		warnings = append(warnings, r.Warning)
	}
	for _, u := range units {
		affectsMachines := slices.ContainsFunc(u.Objects, func(o *render.Object) bool { return kinds.DescribesMachines(o.GroupKind()) })
		if !affectsMachines {
			continue
		}

		def := u.Definition.Object
		waits := dependsOn(def, renderedOrLive, r.runner, r.kustomization.Reference(), runnerOf(def))
		if def.Reference() != r.kustomization.Reference() && SourceOf(def) == r.source && !waits {
			warnings = append(warnings, u.String()+" reads the checked source directly, so Flux applies edits of its files without waiting for this preflight. Fix: "+waitAdvice(def, r.runner)+".")
		}

		for _, ref := range valueRefs(def) {
			if next, rendered := desired.Get(ref.GroupKind, ref.Namespace, ref.Name); rendered && next.Mentions(manifest.CiphertextPrefix) {
				warnings = append(warnings, describeRef(ref)+" is encrypted, so "+u.String()+" was rendered with the values that are in the cluster now. Edits of the encrypted values were not checked.")
			}
		}
	}
	return warnings
}
