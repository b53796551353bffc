package evaluate

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// With --unrelated the user says that a gap (a part of a unit that could not be rendered) makes no
// machines. Such a part may still affect the machines of other units. This file finds that, which
// needs all units and both sides of the change.

// whyNotUnrelated says how a changed gap may affect pools although it makes none, or returns "".
func (f *gapFinder) whyNotUnrelated(g Gap) string {
	if !f.change.ComparesRevisions() || !g.Changed {
		return ""
	}

	if removesController(g) {
		return "it installs a controller that manages machines, and pruning that controller's CRDs would delete the machines"
	}
	if f.removesGitOpsToolOfPools(g) {
		return "it installs the Flux or Argo CD that applies pools, and pruning that tool's CRDs can delete the pools"
	}
	for _, link := range g.Unit.ObjectsAtStake(g.Gap) {
		if f.poolsDependOn(g, link) {
			return "it may change " + describeLink(link) + ", on which pools may depend"
		}
	}
	return ""
}

func removesController(g Gap) bool {
	return g.InBase && g.Unit.LosesController(g.Gap, headOf(g.Unit))
}

// removesGitOpsToolOfPools reports whether a gap that only the base has installs Flux or Argo CD in a
// cluster where that tool applies pools.
func (f *gapFinder) removesGitOpsToolOfPools(g Gap) bool {
	if !g.InBase {
		return false
	}

	groups := g.Unit.LostGitOpsGroups(g.Gap, headOf(g.Unit))
	return slices.ContainsFunc(f.change.Units.Base, func(u *target.Unit) bool {
		if !isControllerManaged(u) || !slices.Contains(groups, u.Definition.Group()) {
			return false
		}
		definedIn := target.Key{Folder: u.Target.Folder}
		if u.ParentUnit != nil && isControllerManaged(u.ParentUnit) {
			definedIn.Destination = u.ParentUnit.Target.Destination
		}
		mayBeSameCluster := definedIn.Contains(g.Unit.Target) || g.Unit.Target.Contains(definedIn)
		return mayBeSameCluster && f.isKnownToDeliverPools(u)
	})
}

// headOf returns what a unit of the base becomes, or nil if it is removed.
func headOf(baseUnit *target.Unit) *render.Unit {
	if counterpart := target.Counterpart(baseUnit); counterpart != nil {
		return counterpart.Unit
	}
	return nil
}

// poolsDependOn reports whether pools need an object that a gap may change.
func (f *gapFinder) poolsDependOn(g Gap, link kinds.Link) bool {
	switch {
	case link.Kind == manifest.CRD.Kind:
		return f.poolsNeedCRD(g, link.Name)
	case link == render.ClusterSecretsLink:
		return f.isReadForPools(g.Unit, func(ref model.Reference) bool { return ref == render.ClusterSecrets })
	case link.Name == "":
		return f.isKindOfMachines(link) || f.poolsDependOnUnrendered(g, link.Kind)
	case f.mayContainDependency(g.Unit, []kinds.Link{link}):
		return true
	case link.Kind == manifest.ConfigMap.Kind, link.Kind == manifest.Secret.Kind:
		// A unit may also read the values that it delivers, and pass them on to pools.
		return slices.ContainsFunc(f.valueSources(), func(v valueSource) bool {
			return v.readerHasMachines && v.kind == link.Kind && v.name == link.Name
		})
	}
	return f.isReadForPools(g.Unit, link.Names)
}

// poolsDependOnUnrendered reports whether pools need an object of some kind that no unit renders. Only
// such an object can be in a gap.
func (f *gapFinder) poolsDependOnUnrendered(g Gap, kind string) bool {
	var needed []kinds.Link
	for _, ref := range f.poolDependencies() {
		needed = append(needed, kinds.Link{Kind: ref.Kind, Name: ref.Name})
	}
	for _, v := range f.valueSources() {
		needed = append(needed, kinds.Link{Kind: v.kind, Name: v.name})
	}
	for _, u := range headAndBaseUnits(f.change) {
		for _, ref := range u.LookedUpObjects {
			needed = append(needed, kinds.Link{Kind: ref.Kind, Name: ref.Name})
		}
	}

	rendered := map[kinds.Link]bool{}
	for _, u := range target.DeliveredUnits(f.change.Units.Head) {
		for _, o := range u.Objects {
			rendered[o.Link()] = true
		}
	}

	for _, link := range needed {
		if link.Kind == kind && link.Name != "" && !rendered[link] && f.poolsDependOn(g, link) {
			return true
		}
	}
	return false
}

// poolsNeedCRD reports whether a CRD defines pools, or the units that deliver them. An empty name
// stands for any CRD of the gap.
func (f *gapFinder) poolsNeedCRD(g Gap, name string) bool {
	if name == "" {
		return len(g.Unit.ControllersIn(g.Gap)) > 0
	}

	_, group, _ := strings.Cut(name, ".")
	if kinds.IsMachineAPIGroup(group) {
		return true
	}
	return slices.ContainsFunc(f.change.Units.Base, func(u *target.Unit) bool {
		return isControllerManaged(u) && u.Definition.Group() == group && f.isKnownToDeliverPools(u)
	})
}

// isReadForPools reports whether another unit that may deliver pools reads a matching object, such as
// its Flux source.
func (f *gapFinder) isReadForPools(owner *target.Unit, matches func(model.Reference) bool) bool {
	for _, u := range headAndBaseUnits(f.change) {
		if u == owner || u == owner.OtherSide || !slices.ContainsFunc(u.LookedUpObjects, matches) {
			continue
		}
		if target.MayDeliverPools(u, target.ShapesMachines(f.machineKinds)) {
			return true
		}
	}
	return false
}

func describeLink(link kinds.Link) string {
	if link.Name == "" {
		return "a " + link.Kind
	}
	return "the " + link.Kind + " " + link.Name
}
