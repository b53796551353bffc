package manifest

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// References returns the objects on which the machines of o depend directly.
func References(o *model.Object) []model.Reference {
	var out []model.Reference
	describesMachines := kinds.DescribesMachines(o.GroupKind())
	for _, part := range kinds.Parts(o) {
		// Parts are the objects that o names as its templates, control plane and so on. Those in
		// Cluster API's own groups are left to the walk over the spec below.
		if part.HasForeignGroup() || !describesMachines {
			out = append(out, part.Reference)
		}
	}
	if !describesMachines {
		return out
	}

	add := func(gk model.GroupKind, name model.Value) {
		if name.Text() != "" {
			out = append(out, model.Reference{GroupKind: gk, Namespace: o.Namespace, Name: name.Text()})
		}
	}
	var walk func(model.Value)
	walk = func(v model.Value) {
		switch {
		case v.IsScalar():
			return
		case o.Group() == wellknown.HyperShiftGroup:
			// HyperShift's references do not say their kind.
			add(ConfigMap, v.Find("name"))
			add(Secret, v.Find("name"))
		case v.Find("kind").Exists() && kinds.DescribesMachines(model.RefKind(v)):
			add(model.RefKind(v), v.Find("name"))
		}
		for _, field := range v.Fields() {
			walk(field)
		}
		for _, item := range v.Items() {
			walk(item)
		}
	}
	walk(o.Find("spec"))
	if class := model.ClassOf(o); class.Name != "" {
		out = append(out, class)
	}
	if o.GroupKind() == NodePool {
		add(HostedCluster, o.Find("spec", "clusterName"))
	}
	return out
}

// Dependencies is the graph of references between objects.
type Dependencies struct {
	uses, usedBy map[model.Reference][]model.Reference
}

// NewDependencies collects the references of objects.
func NewDependencies(objects []*model.Object) *Dependencies {
	d := &Dependencies{map[model.Reference][]model.Reference{}, map[model.Reference][]model.Reference{}}
	for _, o := range objects {
		for _, to := range References(o) {
			d.uses[o.Reference()] = append(d.uses[o.Reference()], to)
			d.usedBy[to] = append(d.usedBy[to], o.Reference())
		}
	}
	return d
}

// Used returns the objects and everything that they depend on.
func (d *Dependencies) Used(from ...model.Reference) map[model.Reference]bool {
	return reachable(d.uses, from)
}

// Users returns the objects and everything that depends on them.
func (d *Dependencies) Users(from ...model.Reference) map[model.Reference]bool {
	return reachable(d.usedBy, from)
}

func reachable(edges map[model.Reference][]model.Reference, from []model.Reference) map[model.Reference]bool {
	seen := map[model.Reference]bool{}
	for queue := slices.Clone(from); len(queue) > 0; queue = queue[1:] {
		if !seen[queue[0]] {
			seen[queue[0]] = true
			queue = append(queue, edges[queue[0]]...)
		}
	}
	return seen
}
