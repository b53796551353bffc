package gaps

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// poolsDependOn reports whether pools need an object that may be in g, a remote base or chart which was not
// rendered. The object is known only by a kind and perhaps a name, such as the target of a kustomize patch.
//
// Pools need an object if they refer to it, or if the HelmRelease or other unit that delivers them reads it.
func (f *finder) poolsDependOn(g Gap, link kinds.Link) bool {
	switch {
	case link.Kind == model.CRDKind.Kind:
		return f.poolsNeedCRD(g, link.Name)
	case link == render.ClusterSecretsLink: // An ApplicationSet may generate pools for each Argo CD cluster.
		return f.isReadForPools(g.Unit, func(ref model.Reference) bool { return ref == render.ClusterSecrets })
	case link.Name == "": // The patch may match any object of its kind.
		return f.isKindOfMachines(link) || f.poolsNeedUnrenderedObjectOfKind(g, link.Kind)
	case f.mayContainDependency(g.Unit, []kinds.Link{link}):
		return true
	case link.Kind == manifest.ConfigMap.Kind, link.Kind == manifest.Secret.Kind:
		return f.holdsValuesOfMachines(link)
	}
	matchesLink := link.Names
	return f.isReadForPools(g.Unit, matchesLink)
}

// holdsValuesOfMachines reports whether any unit, even that of the gap itself, takes values for its machines
// from a ConfigMap or Secret.
func (f *finder) holdsValuesOfMachines(link kinds.Link) bool {
	return slices.ContainsFunc(f.valueSources(), func(v valueSource) bool {
		return v.feedsMachines && v.kind == link.Kind && v.name == link.Name
	})
}

// poolsNeedUnrenderedObjectOfKind reports whether pools need an object of some kind that no unit renders. Only
// such an object can be in a gap.
func (f *finder) poolsNeedUnrenderedObjectOfKind(g Gap, kind string) bool {
	referenced := f.allReferencedObjects()
	rendered := map[kinds.Link]bool{}
	for _, u := range target.DeliveredUnits(f.change.Units.Head) {
		for _, o := range u.Objects {
			rendered[o.Link()] = true
		}
	}

	for _, link := range referenced {
		mayBeInGap := link.Kind == kind && !rendered[link]
		hasName := link.Name != "" // without one, poolsDependOn would call this function again
		if mayBeInGap && hasName && f.poolsDependOn(g, link) {
			return true
		}
	}
	return false
}

// allReferencedObjects lists what any pool or unit refers to.
func (f *finder) allReferencedObjects() []kinds.Link {
	links := lists.Map(f.poolNamespaces().Matching(kinds.AnyName), func(name string) kinds.Link { return kinds.Link{Kind: manifest.Namespace.Kind, Name: name} })
	for _, ref := range f.poolDependencies() {
		links = append(links, kinds.Link{Kind: ref.Kind, Name: ref.Name})
	}
	for _, v := range f.valueSources() {
		links = append(links, kinds.Link{Kind: v.kind, Name: v.name})
	}
	for _, u := range f.change.Units.HeadAndBase() {
		for _, ref := range u.LookedUpObjects {
			links = append(links, kinds.Link{Kind: ref.Kind, Name: ref.Name})
		}
	}
	return links
}

// poolsNeedCRD reports whether a CRD defines pools, or the units that deliver them. An empty name
// stands for any CRD of the gap.
func (f *finder) poolsNeedCRD(g Gap, name string) bool {
	if name == "" {
		installsMachineController := len(g.Unit.ControllersIn(g.Gap)) > 0
		return installsMachineController
	}

	_, group, _ := strings.Cut(name, ".")
	if kinds.IsMachineAPIGroup(group) {
		return true
	}
	// The CRD of HelmRelease, for example, is needed if a HelmRelease delivers pools.
	return slices.ContainsFunc(f.change.Units.Base, func(u *target.Unit) bool {
		return u.IsControllerManaged() && u.Definition.Group() == group && f.isKnownToDeliverPools(u)
	})
}

// isReadForPools reports whether another unit that may deliver pools reads a matching object, such as
// its Flux source.
func (f *finder) isReadForPools(owner *target.Unit, matches func(model.Reference) bool) bool {
	for _, u := range f.change.Units.HeadAndBase() {
		if u.IsVersionOf(owner) || !slices.ContainsFunc(u.LookedUpObjects, matches) {
			continue
		}
		if target.MayDeliverPools(u, f.machineKinds.ShapesMachines) {
			return true
		}
	}
	return false
}
