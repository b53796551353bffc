package health

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

const (
	clusterGroup = "cluster.x-k8s.io"
	// maxDepth ends a cycle of owner references.
	maxDepth = 6
	// maxGets is how many objects of a kind are asked for by name. For more, one list is cheaper.
	maxGets = 3
)

func clusterAPI(kind string) checks.GroupKind {
	return checks.GroupKind{Group: clusterGroup, Kind: kind}
}

// of reads the conditions of an object, which may be nil.
func (a *assessor) of(o *checks.Object) conditions.List {
	list, ok := a.read[o]
	if !ok && o != nil {
		list = slices.DeleteFunc(conditions.Of(o), func(c Condition) bool { return a.meaningless(o, c) })
		a.read[o], a.readOrder = list, append(a.readOrder, o)
	}
	return list
}

// meaningless is true for conditions that stay open on a pool that is in order.
func (a *assessor) meaningless(o *checks.Object, c Condition) bool {
	if a.hosted() && c.Role() == conditions.Progress && c.KubeletDiffers() {
		return true // HyperShift gives Machines the version of OpenShift, which no kubelet has
	}
	// With external etcd, a KubeadmControlPlane never writes this again once it is initialized.
	return c.Type == "EtcdClusterHealthy" && c.Status == "Unknown" &&
		o.Find("spec", "kubeadmConfigSpec", "clusterConfiguration", "etcd", "external").Exists()
}

// condition finds the first of some types. It is zero when the object has none.
func (a *assessor) condition(o *checks.Object, types ...string) Condition {
	return a.of(o).Get(types...)
}

// open are the open conditions of an object. A type that both API versions have counts once:
// in its newer form, unless only the older one has the severity of an error.
func (a *assessor) open(o *checks.Object) conditions.List {
	var out conditions.List
	all := a.of(o)
	for i, c := range all {
		if !c.Open() {
			continue
		}
		if all[:i].Get(c.Type).Type == "" {
			out = append(out, c)
		} else if j := slices.IndexFunc(out, func(newer Condition) bool { return newer.Type == c.Type }); j >= 0 && c.Fault() && !out[j].Fault() {
			c.Changed = earliest(c.Changed, out[j].Changed)
			out[j] = c
		}
	}
	return out
}

// owners are the objects that report on the pool as a whole, the outermost first. The
// conditions of an old, empty MachineSet are leftovers.
func (a *assessor) owners() []*checks.Object {
	out := []*checks.Object{a.Pool, a.Workload, a.Infrastructure}
	for _, set := range a.Sets {
		wanted, _ := set.Object.Find("spec", "replicas").Int()
		if a.Current[set.Object] || set.Counted > 0 || len(set.Machines) > 0 || wanted > 0 {
			out = append(out, set.Object)
		}
	}
	return present(out...)
}

func (a *assessor) isOwner(o *checks.Object) bool { return slices.Contains(a.owners(), o) }

// partsOf finds the bootstrap config and the infrastructure object of a Machine or MachinePool.
func (a *assessor) partsOf(o *checks.Object) (config, infra *checks.Object) {
	spec := o.Find("spec")
	if o.Kind == "MachinePool" {
		spec = spec.Find("template", "spec")
	} else if !isMachine(o) {
		return nil, nil
	}
	return a.follow(o, spec.Find("bootstrap", "configRef")), a.follow(o, spec.Find("infrastructureRef"))
}

// behind lists the objects that a provider's object names or owns. Machines have their own steps.
func (a *assessor) behind(o *checks.Object) []*checks.Object {
	var out []*checks.Object
	for _, l := range provider.Links() {
		if l.From == o.Kind {
			out = append(out, a.linked(o, l))
		}
	}
	return lists.Filter(present(append(out, a.relations().owned[keyOf(o)]...)...), func(next *checks.Object) bool {
		return next.Group() != clusterGroup
	})
}

// subtree is an object, which may be nil, with all that is behind it.
func (a *assessor) subtree(o *checks.Object) []*checks.Object {
	out := present(o)
	for i := 0; i < len(out); i++ {
		for _, next := range a.behind(out[i]) {
			if !slices.Contains(out, next) {
				out = append(out, next)
			}
		}
	}
	return out
}

// healthChecks are the MachineHealthChecks that select a Machine.
func (a *assessor) healthChecks(m *checks.Object) []*checks.Object {
	a.want(checks.Reference{GroupKind: clusterAPI("MachineHealthCheck"), Namespace: m.Namespace})
	return lists.Filter(a.Snapshot.List(clusterAPI("MachineHealthCheck"), m.Namespace), func(check *checks.Object) bool {
		if check.Find("spec", "clusterName").Text() != m.Find("spec", "clusterName").Text() {
			return false
		}
		selector, err := readSelector(check.Get("spec", "selector"))
		return err == nil && selector.Matches(labelsOf(m))
	})
}

// nodeOf is nil unless a dump has the Machine's Node. The management cluster cannot be asked for it.
func (a *assessor) nodeOf(m *checks.Object) *checks.Object {
	node, _ := a.Snapshot.Get(checks.GroupKind{Kind: "Node"}, "", m.Find("status", "nodeRef", "name").Text())
	return node
}

// linked follows a provider's link. It is nil for owned objects, which the index finds.
func (a *assessor) linked(o *checks.Object, l provider.Link) *checks.Object {
	ref := checks.Reference{GroupKind: targetOf(l), Namespace: o.Namespace}
	v := o.Find(l.Ref...)
	switch {
	case l.Owned:
		a.want(ref)
	case len(l.Ref) == 0:
		ref.Name = o.Name
	case v.IsMap():
		ref.Namespace, ref.Name = cmp.Or(v.Find("namespace").Text(), o.Namespace), v.Find("name").Text()
	default:
		ref.Namespace, ref.Name, _ = strings.Cut(v.Text(), "/")
	}
	return a.get(ref)
}

func (a *assessor) want(ref checks.Reference) {
	if !a.Snapshot.Complete(ref.GroupKind, ref.Namespace) {
		a.wanted = append(a.wanted, ref)
	}
}

// get finds an object, or records that it is wanted and returns nil.
func (a *assessor) get(ref checks.Reference) *checks.Object {
	if ref.Kind == "" || ref.Name == "" {
		return nil
	}
	o, ok := a.Snapshot.Get(ref.GroupKind, ref.Namespace, ref.Name)
	if !ok {
		a.want(ref)
		return nil
	}
	return o
}

// follow finds the object that a reference of Cluster API names.
func (a *assessor) follow(from *checks.Object, ref checks.Value) *checks.Object {
	return a.get(checks.Reference{GroupKind: checks.RefKind(ref), Namespace: from.Namespace, Name: ref.Find("name").Text()})
}

// fewRequests drops repeated references, and asks for a list instead of many objects of a kind.
func fewRequests(wanted []checks.Reference) []checks.Reference {
	list := func(ref checks.Reference) checks.Reference {
		return checks.Reference{GroupKind: ref.GroupKind, Namespace: ref.Namespace}
	}
	var out []checks.Reference
	for _, group := range lists.Groups(wanted, list) {
		if group = lists.Distinct(group); len(group) > maxGets && group[0].GroupKind != deploymentKind {
			group = []checks.Reference{list(group[0])}
		}
		out = append(out, group...)
	}
	return out
}
