package gaps

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// mayContainDependency reports whether machines need any of the objects that u, a chart or kustomization
// which could not be rendered, may create. An add-on without pools can still create the Namespace of a pool,
// the ConfigMap of a NodePool, a host, or a Secret with the Helm values of a cluster.
//
// The contents are read from the text of templates. So each is a Link: a pattern of group, kind and name, in
// which an empty field matches anything. Its method Names reports whether it matches an object.
func (f *finder) mayContainDependency(u *target.Unit, contents []kinds.Link) bool {
	for _, link := range contents {
		if link == render.OtherManagersLink {
			if f.hidesEditOfOtherManagers(u) {
				return true
			}
			continue
		}
		if slices.ContainsFunc(f.valueSources(), func(v valueSource) bool { return v.mayComeFrom(u, link) }) {
			return true
		}
		if slices.ContainsFunc(f.poolDependencies(), link.Names) || f.isKindOfMachines(link) {
			return true
		}
	}
	return len(f.poolNamespacesAssumedDeleted(u, contents)) > 0
}

// hidesEditOfOtherManagers reports whether a changed gap of u may hide an edit of other node managers' objects that
// exist already, and that nothing else compares.
func (f *finder) hidesEditOfOtherManagers(u *target.Unit) bool {
	switch {
	case f.change.Live, !f.change.HasBase(), f.change.BaseIsPlain(): // Without old units, every gap looks changed.
		return false
	case u.Kind == manifest.ApplicationSet.Kind: // Its possible sources are rendered and compared.
		return false
	case u.Kind == string(discover.Chart) && !u.Rendered(): // Its templates and values files are compared.
		return false
	}
	return u.InBothRevisions() || slices.Contains(f.change.Units.Base, u)
}

// isKindOfMachines reports whether a link may match a host, or a kind of the setting machineKinds.
func (f *finder) isKindOfMachines(link kinds.Link) bool {
	if link.Kind != "" && slices.ContainsFunc(f.hostKinds(), link.HasKind) {
		return true
	}
	for _, machineKind := range f.machineKinds {
		if link.HasKind(model.GroupKind{Group: cmp.Or(machineKind.Group, link.Group), Kind: machineKind.Kind}) {
			return true
		}
	}
	return false
}

// findPoolDependencies lists the ConfigMaps and Secrets that configure nodes.
func (f *finder) findPoolDependencies() []model.Reference {
	return lists.Distinct(lists.Map(f.configUsesOfRenderedPools(), func(use configUse) model.Reference { return use.Reference }))
}

// findHostKinds lists kinds such as BareMetalHost, if a pool uses their provider.
func (f *finder) findHostKinds() []model.GroupKind {
	return kinds.NewIndirectInputs(f.change.DesiredObjects()).HostKinds()
}
