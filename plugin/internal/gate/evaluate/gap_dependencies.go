package evaluate

import (
	"cmp"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// mayContainDependency reports whether machines need any of the objects that u, a chart or kustomization
// which could not be rendered, may create. An add-on without pools can still create the Namespace of a pool,
// the ConfigMap of a NodePool, a host, or a Secret with the Helm values of a cluster.
//
// The contents are read from the text of templates. So each is a Link: a pattern of group, kind and name, in
// which an empty field matches anything. Its method Names reports whether it matches an object.
func (f *gapFinder) mayContainDependency(u *target.Unit, contents []kinds.Link) bool {
	for _, link := range contents {
		if slices.ContainsFunc(f.valueSources(), func(v valueSource) bool { return v.mayComeFrom(u, link) }) {
			return true
		}
		isProject := link.Kind == manifest.Project.Kind && link.HasKind(manifest.Project)
		if isProject && link.Name != "" {
			link = kinds.Link{Kind: manifest.Namespace.Kind, Name: link.Name} // an OpenShift Project is a Namespace
		}
		if slices.ContainsFunc(f.poolDependencies(), link.Names) {
			return true
		}
		if f.isKindOfMachines(link) {
			return true
		}
	}
	return false
}

// isKindOfMachines reports whether a link may match a host, or a kind of the setting machineKinds.
func (f *gapFinder) isKindOfMachines(link kinds.Link) bool {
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

// poolNamespaceIn names a Namespace with pools that the gap may contain.
func (f *gapFinder) poolNamespaceIn(gap render.Gap) (name string, found bool) {
	if contentsAreListed := gap.Extent == render.OnlyListed; !contentsAreListed {
		return "", false
	}
	var names []string
	for _, link := range gap.Listed {
		if link.Kind == manifest.Namespace.Kind {
			names = append(names, lists.FilterMap(f.poolDependencies(), func(ref model.Reference) (string, bool) { return ref.Name, link.Names(ref) })...)
		}
	}
	if len(names) == 0 {
		return "", false
	}
	return slices.Min(names), true
}

// findPoolDependencies lists the deletable Namespaces of pools, and the ConfigMaps and Secrets that configure nodes.
func (f *gapFinder) findPoolDependencies() []model.Reference {
	var out []model.Reference
	for _, s := range f.change.Scopes {
		out = slices.AppendSeq(out, maps.Keys(nodeContent(s)))
		for _, o := range s.Desired.All() {
			if kinds.OwnsMachines(o.GroupKind()) && manifest.CanDeleteNamespace(o.Namespace) {
				out = append(out, model.Reference{GroupKind: manifest.Namespace, Name: o.Namespace})
			}
		}
	}
	return lists.Distinct(out)
}

// findHostKinds lists kinds such as BareMetalHost, if a pool uses their provider.
func (f *gapFinder) findHostKinds() []model.GroupKind {
	objects := lists.FlatMap(f.change.Scopes, func(s *pipeline.Scope) []*model.Object { return s.Desired.All() })
	return kinds.NewIndirectInputs(objects).HostKinds()
}
