package gaps

import (
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/appset"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A NodePool rolls if a ConfigMap in its spec.config changes. Normally the pool's verdict shows that. This file
// matches pools with their ConfigMaps if an ApplicationSet may generate either of them, so that no verdict does:
//
//	charts/hosted   a NodePool with config: [{name: "{{name}}-kubelet"}]   gives the use of the ConfigMap *-kubelet
//	sites/east      the ConfigMap east-kubelet                             matches that use, so its edit is a risk

// configUse is a ConfigMap or Secret that configures the nodes of a pool. Its names may be globs.
type configUse struct {
	model.Reference
	// outcome, if set, is what the rules see of it when they judge the pool.
	outcome *apply.Outcome
}

// isShownByVerdict reports whether the pool's verdict shows the edit, because the source of o is also rendered alone.
func (use configUse) isShownByVerdict(o render.SourceObject) bool {
	if use.outcome == nil || !use.outcome.Changes() {
		return false
	}
	return slices.ContainsFunc(slices.Concat(use.outcome.RenderedInBase, use.outcome.RenderedInHead), func(seen target.DeliveredObject) bool {
		return haveSameContent(seen.Object, o.Object)
	})
}

// mayName reports whether o may be the object that the pool uses.
func (use configUse) mayName(o render.SourceObject) bool {
	if use.Name == "*" && o.NameGlob != "*" && !kinds.IsNodeConfig(o.Object.Object) {
		return false // It would match every ConfigMap of every add-on.
	}
	// A folder that is rendered alone lacks the namespace of its Application.
	isNamespaceUnknown := use.Namespace == "" || use.Namespace == "default" || o.NamespaceGlob == ""
	return use.Kind == o.Link().Kind && render.GlobsOverlap(use.Name, o.NameGlob) && (isNamespaceUnknown || render.GlobsOverlap(use.Namespace, o.NamespaceGlob))
}

// findConfigUses lists the ConfigMaps and Secrets whose content reaches nodes. It also covers the pools that an
// ApplicationSet may generate.
func (f *finder) findConfigUses() []configUse {
	ofGeneratedPools := lists.FlatMap(target.DeliveredUnits(f.change.Units.HeadAndBase()), f.configUsesOfGeneratedPools)
	return lists.Distinct(slices.Concat(f.configUsesOfRenderedPools(), ofGeneratedPools))
}

// configUsesOfRenderedPools lists the uses in every management cluster, even if --changed-only reports nothing in it.
func (f *finder) configUsesOfRenderedPools() (uses []configUse) {
	for _, s := range f.change.Scopes {
		for ref := range s.NodeContent() {
			uses = append(uses, configUse{Reference: ref, outcome: s.Outcome(ref)})
		}
	}
	for _, o := range f.change.Unaffected {
		if gk := o.GroupKind(); gk == model.NodePoolKind || gk == manifest.HostedCluster {
			uses = append(uses, lists.Map(kinds.NodeContent(o), func(ref model.Reference) configUse { return configUse{Reference: ref} })...)
		}
	}
	return uses
}

// configUsesOfGeneratedPools renders the possible sources of an ApplicationSet. It is empty for any other unit.
func (f *finder) configUsesOfGeneratedPools(appSet *target.Unit) (uses []configUse) {
	withMachines := lists.Filter(appSet.Gaps, func(gap render.Gap) bool { return gap.Extent != render.OnlyListed && !gap.Excluded })
	for _, o := range lists.FlatMap(withMachines, render.PossibleObjects) {
		if gk := o.GroupKind(); gk != model.NodePoolKind && gk != manifest.HostedCluster {
			continue
		}
		for _, ref := range kinds.NodeContent(o.Object.Object) {
			ref.Namespace, ref.Name = o.NamespaceGlob, appset.NameGlob(ref.Name)
			uses = append(uses, configUse{Reference: ref, outcome: f.outcomeWhenRenderedAlone(o, ref)})
		}
	}
	return uses
}

// configsEditedByOtherUnits lists the new versions of what an Application or the like delivers to the generated
// pools of an ApplicationSet of the head, unless the verdicts of those pools show the edit.
func (f *finder) configsEditedByOtherUnits(appSet *target.Unit) (edited []target.DeliveredObject) {
	base, head := f.revisionsOfAppSet(appSet)
	if base == nil || appSet != head || hasGeneratedApplications(appSet) {
		return nil
	}
	uses := sync.OnceValue(func() []configUse { return f.configUsesOfGeneratedPools(appSet) })
	definitions := lists.FlatMap(f.change.Units.Entries, func(e *target.Entry) []*target.Entry { return append([]*target.Entry{e}, e.Further...) })
	for _, e := range lists.Filter(definitions, func(e *target.Entry) bool { return e.Role != target.ReferenceTarget }) {
		if manifest.ContentOf(e.GroupKind) != manifest.ConfigMapsAndSecrets || len(e.RenderedInBase) == 0 || len(e.RenderedInHead) == 0 {
			continue
		}
		old, changed := e.RenderedInBase[0], e.RenderedInHead[0]
		mayReachPools := changed.Unit.IsControllerManaged() && target.Key{Folder: appSet.Target.Folder}.MayBeSame(target.Key{Folder: e.Target.Folder})
		if !mayReachPools || !changed.Unit.Changed() || haveSameContent(old.Object, changed.Object) {
			continue
		}
		o := render.SourceObject{Object: changed.Object, NameGlob: changed.Link().Name, NamespaceGlob: e.Namespace}
		if slices.ContainsFunc(uses(), func(use configUse) bool { return use.mayName(o) && !use.isShownByVerdict(o) }) {
			edited = append(edited, changed)
		}
	}
	return lists.Distinct(edited)
}

func haveSameContent(a, b *render.Object) bool {
	return manifest.Canonical(a.Value, "metadata") == manifest.Canonical(b.Value, "metadata")
}

// outcomeWhenRenderedAlone finds the config of a generated pool whose folder or chart the rules also see by itself,
// perhaps in another namespace. It returns nil if they do not.
func (f *finder) outcomeWhenRenderedAlone(pool render.SourceObject, config model.Reference) *apply.Outcome {
	for _, s := range f.change.Scopes {
		for _, seen := range s.Desired.List(pool.GroupKind(), "") {
			if seen.Name == pool.Name && seen.Origin.File == f.change.WithoutRevision(pool.Origin.File) {
				config.Namespace = seen.Namespace
				return s.Outcome(config)
			}
		}
	}
	return nil
}
