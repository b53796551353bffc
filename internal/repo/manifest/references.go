package manifest

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// References returns the objects on which the machines of o depend directly: for example, the templates of a
// MachineDeployment, the ClusterClass of a Cluster, or the ConfigMaps and HostedCluster of a NodePool.
func References(o *model.Object) []model.Reference {
	var out []model.Reference
	describesMachines := kinds.DescribesMachines(o.GroupKind())
	for _, part := range kinds.Parts(o) { // infrastructureRef, controlPlaneRef and the like
		isFoundInSpecBelow := describesMachines && !part.HasForeignGroup()
		if !isFoundInSpecBelow {
			out = append(out, part.Reference)
		}
	}
	if !describesMachines {
		return out
	}

	out = appendNestedReferences(out, o, o.Find("spec"))
	if class := model.ClassOf(o); class.Name != "" {
		out = append(out, class)
	}
	if o.GroupKind() == model.NodePoolKind {
		out = appendReference(out, HostedCluster, o.Namespace, o.Find("spec", "clusterName"))
	}
	return out
}

// appendNestedReferences appends each mapping at or below v, a field of o, that looks like a reference.
func appendNestedReferences(out []model.Reference, o *model.Object, v model.Value) []model.Reference {
	for _, part := range v.Walk() {
		switch {
		case o.Group() == wellknown.HyperShiftGroup:
			// HyperShift's references do not say their kind.
			out = appendReference(out, ConfigMap, o.Namespace, part.Find("name"))
			out = appendReference(out, Secret, o.Namespace, part.Find("name"))
		case part.Find("kind").Exists() && kinds.DescribesMachines(model.RefKind(part)):
			out = appendReference(out, model.RefKind(part), o.Namespace, part.Find("name"))
		}
	}
	return out
}

func appendReference(out []model.Reference, gk model.GroupKind, namespace string, name model.Value) []model.Reference {
	if name.Text() == "" {
		return out
	}
	return append(out, model.Reference{GroupKind: gk, Namespace: namespace, Name: name.Text()})
}

// Dependencies is the graph of references between objects.
type Dependencies struct {
	uses, usedBy map[model.Reference][]model.Reference
}

// NewDependencies collects the references of objects.
func NewDependencies(objects []*model.Object) *Dependencies {
	d := &Dependencies{map[model.Reference][]model.Reference{}, map[model.Reference][]model.Reference{}}
	for _, o := range objects {
		d.Add(o.Reference(), References(o)...)
	}
	return d
}

// Add records that an object depends on others.
func (d *Dependencies) Add(user model.Reference, used ...model.Reference) {
	for _, to := range used {
		d.uses[user] = append(d.uses[user], to)
		d.usedBy[to] = append(d.usedBy[to], user)
	}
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

// ArgoResource converts an entry of an Application's status.resources.
func ArgoResource(entry model.Value) model.Reference {
	kind := model.GroupKind{Group: entry.Get("group").Text(), Kind: entry.Get("kind").Text()}
	return model.Reference{GroupKind: kind, Namespace: entry.Get("namespace").Text(), Name: entry.Get("name").Text()}
}
