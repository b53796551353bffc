package compare

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// References are the objects that verdicts about the input rest on beside Clusters,
// classes, pools and Machines, which the base has: the other side of what the input
// holds, the templates of the classes that it reaches, what MachinePools run on, and
// what the Machines of control planes were made from.
func References(desired, base *model.Snapshot) []model.Reference {
	f := follower{base: base, seen: map[model.Reference]bool{}}
	required := kinds.NewRequired(kinds.Referrers(desired, base))
	for _, o := range desired.All() {
		if Reads(o.GroupKind()) || required.RoleOf(o.Reference()) != kinds.Unrelated {
			f.add(o.Reference())
		}
		old, _ := base.Get(o.GroupKind(), o.Namespace, o.Name)
		for _, ref := range newlyNamed(old, o) {
			f.add(ref)
		}
	}

	both := []*model.Snapshot{desired, base}
	for _, name := range reached(desired, base) {
		for _, s := range both {
			if class, ok := s.Get(ClassKind, name.namespace, name.name); ok {
				f.templates(class.Get("spec"), name.namespace)
			}
		}
	}

	for _, pool := range desired.List(MachinePoolKind, "") {
		f.ref(pool.Get("spec", "template", "spec", "infrastructureRef"), pool.Namespace)
	}

	if slices.ContainsFunc(desired.Kinds(), reachesMachinePools) {
		for _, pool := range base.List(MachinePoolKind, "") {
			f.ref(pool.Get("spec", "template", "spec", "infrastructureRef"), pool.Namespace)
		}
	}

	machines := children(base)
	for _, plane := range desired.List(KubeadmPlaneKind, "") {
		for _, machine := range machines[model.Reference{GroupKind: KubeadmPlaneKind, Namespace: plane.Namespace, Name: plane.Name}] {
			f.ref(machine.Get("spec", "bootstrap", "configRef"), plane.Namespace)
			f.ref(machine.Get("spec", "infrastructureRef"), plane.Namespace)
		}
	}
	return f.found
}

// reachesMachinePools reports whether an edit of an object of the kind can change MachinePools
// that the input does not have.
func reachesMachinePools(gk model.GroupKind) bool {
	isBootstrapConfig := strings.HasPrefix(gk.Group, "bootstrap.") && strings.HasSuffix(gk.Kind, "Config")
	return isBootstrapConfig || sharesInfrastructure(gk)
}

// sharesInfrastructure reports whether a kind is what whole Clusters run on.
func sharesInfrastructure(gk model.GroupKind) bool {
	isInfraCluster := strings.HasPrefix(gk.Group, "infrastructure.") && strings.HasSuffix(gk.Kind, "Cluster")
	return isInfraCluster || provider.IsManaged(gk.Kind)
}

// reached are the classes that the input changes, or that a Cluster of it uses.
func reached(desired, base *model.Snapshot) []className {
	var out []className
	for _, class := range desired.List(ClassKind, "") {
		out = append(out, className{class.Namespace, class.Name})
	}

	for _, c := range desired.List(ClusterKind, "") {
		out = append(out, classOf(c))
		if old, ok := base.Get(ClusterKind, c.Namespace, c.Name); ok {
			out = append(out, classOf(old))
		}
	}

	for _, class := range base.List(ClassKind, "") {
		f := follower{base: base, seen: map[model.Reference]bool{}}
		f.templates(class.Get("spec"), class.Namespace)
		for _, ref := range f.found {
			if _, changed := desired.Get(ref.GroupKind, ref.Namespace, ref.Name); changed {
				out = append(out, className{class.Namespace, class.Name})
				break
			}
		}
	}
	return out
}

// follower collects references to what the base lacks, each once.
type follower struct {
	base  *model.Snapshot
	seen  map[model.Reference]bool
	found []model.Reference
}

func (f *follower) add(ref model.Reference) {
	if ref.Kind == "" || ref.Name == "" {
		return
	}
	if _, known := f.base.Get(ref.GroupKind, ref.Namespace, ref.Name); known || f.seen[ref] {
		return
	}
	if f.base.Complete(ref.GroupKind, ref.Namespace) {
		return
	}

	f.seen[ref] = true
	f.found = append(f.found, ref)
}

func (f *follower) ref(ref model.Value, namespace string) {
	f.add(model.Reference{GroupKind: model.RefKind(ref), Namespace: namespace, Name: ref.Get("name").Text()})
}

// templates adds the references of a class, which each API version calls otherwise.
func (f *follower) templates(v model.Value, namespace string) {
	for key, field := range v.Fields() {
		if key == "templateRef" || key == "ref" {
			f.ref(field, namespace)
		} else if key != "patches" && key != "variables" {
			f.templates(field, namespace)
		}
	}

	for _, item := range v.Items() {
		f.templates(item, namespace)
	}
}
