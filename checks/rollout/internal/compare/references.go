package compare

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// References lists the objects to fetch from a cluster before a change can be compared. These are the
// ones that the comparison needs, and that base (the old state, as fetched so far) lacks:
//
//   - the old versions of the desired objects, and what they newly refer to;
//   - what the affected pools and their Clusters refer to, before and after the change;
//   - the templates of the affected ClusterClasses;
//   - the infrastructure and bootstrap configuration of MachinePools;
//   - the bootstrap configurations and infrastructure of control plane Machines.
func References(desired, base *model.Snapshot) []model.Reference {
	refs := referenceCollector{base: base, seen: map[model.Reference]bool{}}
	requiredObjects := kinds.NewRequired(kinds.ObjectsWithParts(desired, base)) // what pools and Clusters refer to, in any API group
	for _, o := range desired.All() {
		if IsRelevantKind(o.GroupKind()) || requiredObjects.RoleOf(o.Reference()) != kinds.Unrelated {
			refs.add(o.Reference())
		}
		old := base.Find(o.Reference())
		for _, ref := range addedReferences(old, o) {
			refs.add(ref)
		}
	}

	for _, o := range affectedOwners(desired, base) {
		for _, ref := range machineReferences(o) {
			refs.add(ref)
		}
		refs.addRef(o.Get("spec", "controlPlaneRef"), o.Namespace) // That of a topology too, which may be in any API group.
	}

	both := []*model.Snapshot{desired, base}
	for _, name := range affectedClasses(desired, base) {
		for _, s := range both {
			if class, ok := s.Get(model.ClusterClassKind, name.namespace, name.name); ok {
				refs.addClassTemplates(class.Get("spec"), name.namespace)
			}
		}
	}

	for _, pool := range desired.List(model.MachinePoolKind, "") {
		refs.addRef(pool.Get("spec", "template", "spec", "infrastructureRef"), pool.Namespace)
	}

	affectsAllPools := slices.ContainsFunc(desired.Kinds(), affectsMachinePools)
	for _, pool := range base.List(model.MachinePoolKind, "") {
		mayHaveUserData := len(desired.List(secretKind, pool.Namespace)) > 0
		if affectsAllPools || mayHaveUserData {
			refs.addRef(pool.Get(InfrastructurePath...), pool.Namespace)
			refs.addRef(pool.Get(bootstrapPath...), pool.Namespace)
		}
	}

	machines := childrenByOwner(base)
	for _, controlPlane := range desired.List(model.KubeadmControlPlaneKind, "") {
		for _, machine := range machines[model.Reference{GroupKind: model.KubeadmControlPlaneKind, Namespace: controlPlane.Namespace, Name: controlPlane.Name}] {
			refs.addRef(machine.Get("spec", "bootstrap", "configRef"), controlPlane.Namespace)
			refs.addRef(machine.Get("spec", "infrastructureRef"), controlPlane.Namespace)
		}
	}
	return refs.found
}

// affectedOwners returns the pools, control planes and Clusters of the input, those of the base that are in the
// input or refer to an object of it, and the Clusters of all these. The rules compare the whole of a machine
// before and after a change: a flag is a new problem only if the template that the pool leaves lacks it.
func affectedOwners(desired, base *model.Snapshot) []*model.Object {
	isDesired := func(ref model.Reference) bool {
		return desired.Find(ref) != nil
	}
	isAffected := func(o *model.Object) bool {
		return kinds.HasVerdict(o.GroupKind()) && (isDesired(o.Reference()) || slices.ContainsFunc(machineReferences(o), isDesired))
	}

	owners := lists.Filter(slices.Concat(desired.All(), base.All()), isAffected)
	clusters := lists.FilterMap(owners, func(o *model.Object) (*model.Object, bool) {
		return base.Get(model.ClusterKind, o.Namespace, model.Clusters{}.Of(o))
	})
	return append(owners, clusters...)
}

// affectsMachinePools reports whether an edit of an object of the kind can change MachinePools
// that the input does not have.
func affectsMachinePools(gk model.GroupKind) bool {
	isBootstrapConfig := strings.HasPrefix(gk.Group, "bootstrap.") && strings.HasSuffix(gk.Kind, "Config")
	return isBootstrapConfig || isClusterInfrastructure(gk)
}

// isClusterInfrastructure reports whether a kind is an infrastructure cluster or a managed control plane.
func isClusterInfrastructure(gk model.GroupKind) bool {
	isInfraCluster := strings.HasPrefix(gk.Group, "infrastructure.") && strings.HasSuffix(gk.Kind, "Cluster")
	return isInfraCluster || provider.IsManaged(gk.Kind)
}

// affectedClasses returns the classes that the input changes, or that one of its Clusters uses.
func affectedClasses(desired, base *model.Snapshot) []className {
	var out []className
	for _, class := range desired.List(model.ClusterClassKind, "") {
		out = append(out, className{class.Namespace, class.Name})
	}

	for _, c := range desired.List(model.ClusterKind, "") {
		out = append(out, classOf(c))
		if old, ok := base.Get(model.ClusterKind, c.Namespace, c.Name); ok {
			out = append(out, classOf(old))
		}
	}

	for _, class := range base.List(model.ClusterClassKind, "") {
		refs := referenceCollector{base: base, seen: map[model.Reference]bool{}}
		refs.addClassTemplates(class.Get("spec"), class.Namespace)
		for _, ref := range refs.found {
			if _, changed := desired.Get(ref.GroupKind, ref.Namespace, ref.Name); changed {
				out = append(out, className{class.Namespace, class.Name})
				break
			}
		}
	}
	return out
}

// referenceCollector collects distinct references to objects that the base lacks and that may exist.
type referenceCollector struct {
	base  *model.Snapshot
	seen  map[model.Reference]bool
	found []model.Reference
}

func (f *referenceCollector) add(ref model.Reference) {
	if ref.Kind == "" || ref.Name == "" {
		return
	}
	if _, known := f.base.Get(ref.GroupKind, ref.Namespace, ref.Name); known || f.seen[ref] {
		return
	}
	if f.base.Complete(ref.GroupKind, ref.Namespace) {
		return // the base has all objects of the kind, so this one does not exist
	}

	f.seen[ref] = true
	f.found = append(f.found, ref)
}

func (f *referenceCollector) addRef(ref model.Value, namespace string) {
	f.add(model.Reference{GroupKind: model.RefKind(ref), Namespace: namespace, Name: ref.Get("name").Text()})
}

// addClassTemplates adds the template references in the spec of a class, in either API version.
func (f *referenceCollector) addClassTemplates(v model.Value, namespace string) {
	for key, field := range v.Fields() {
		if key == "templateRef" || key == "ref" {
			f.addRef(field, namespace)
		} else if key != "patches" && key != "variables" {
			f.addClassTemplates(field, namespace)
		}
	}

	for _, item := range v.Items() {
		f.addClassTemplates(item, namespace)
	}
}
