package tree

import (
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Relations indexes the objects that point at a pool's objects. The pools of a snapshot share one.
type Relations struct {
	once sync.Once

	// owned is keyed by owner, and events by the involved object.
	owned  map[objectKey][]*model.Object
	events map[objectKey][]*model.Object
	// machineEvents is keyed by the generated-name prefix of the involved machine.
	machineEvents map[objectKey][]*model.Object
	// healthChecks is keyed by Cluster.
	healthChecks map[objectKey][]*model.Object
	nodes        nodeIndex
	// controllers are the Deployments that have the label of a known provider.
	controllers []installedController
	// reconcilers caches the controller's Deployment for each GroupKind.
	reconcilers sync.Map
}

type objectKey struct{ kind, namespace, name string }

func keyOf(o *model.Object) objectKey { return objectKey{o.Kind, o.Namespace, o.Name} }

func clusterKeyOf(o *model.Object) objectKey {
	return objectKey{"Cluster", o.Namespace, o.Find("spec", "clusterName").Text()}
}

func (r *Relations) index(s *model.Snapshot) {
	r.once.Do(func() {
		r.owned = map[objectKey][]*model.Object{}
		r.events = map[objectKey][]*model.Object{}
		r.machineEvents = map[objectKey][]*model.Object{}
		r.healthChecks = map[objectKey][]*model.Object{}
		r.nodes = indexNodes(s.List(nodeKind, ""), s.List(ClusterAPIKind("Machine"), ""))

		for _, kind := range s.Kinds() {
			for _, o := range s.List(kind, "") {
				r.add(kind, o)
			}
		}
	})
}

func (r *Relations) add(kind model.GroupKind, o *model.Object) {
	switch {
	case isEvent(kind):
		r.addEvent(o)
	case kind == ClusterAPIKind("MachineHealthCheck"):
		key := clusterKeyOf(o)
		r.healthChecks[key] = append(r.healthChecks[key], o)
	case kind.Group == "", kind.Group == wellknown.ClusterAPIGroup:
		// Core kinds cannot explain a problem, and Cluster API's are linked by the caller.
	case provider.IsPastRecord(kind.Kind, o.Find("status", "phase").Text()):
		// A superseded TerraformPlan, for example, keeps Approved=False for ever.
	case kind == model.DeploymentKind:
		r.addController(o)
		r.addOwned(o)
	default:
		r.addOwned(o)
	}
}

func (r *Relations) addOwned(o *model.Object) {
	for _, owner := range o.Find("metadata", "ownerReferences").Items() {
		key := objectKey{owner.Find("kind").Text(), o.Namespace, owner.Find("name").Text()}
		r.owned[key] = append(r.owned[key], o)
	}
}

// CanExplainHealth reports whether a kind outside Cluster API and HyperShift can explain a problem.
func CanExplainHealth(kind model.GroupKind) bool {
	if IsRancherKind(kind) {
		return true
	}
	return isEvent(kind) || slices.ContainsFunc(provider.Links(), func(l provider.Link) bool { return targetOf(l) == kind })
}

// IsRancherKind reports whether a kind is of Rancher's providers, which have API groups of their own.
func IsRancherKind(kind model.GroupKind) bool {
	return kind.Group == wellknown.RancherRKEGroup || kind.Group == "rke-machine.cattle.io"
}

func targetOf(link provider.Link) model.GroupKind {
	group, kind := link.Target()
	return model.GroupKind{Group: group, Kind: kind}
}

// NotInInput returns the references whose objects are not in the input, but may exist. A reference
// without a name stands for all objects of the kind in the namespace.
func (t *Tree) NotInInput(refs ...model.Reference) []model.Reference {
	lacking := make([]model.Reference, 0, len(refs))
	for _, ref := range refs {
		if ref.Kind == "" || t.in.Snapshot.Complete(ref.GroupKind, ref.Namespace) {
			continue
		}
		if _, found := t.in.Snapshot.Get(ref.GroupKind, ref.Namespace, ref.Name); !found {
			lacking = append(lacking, ref)
		}
	}
	return lacking
}

// UnresolvedReferences returns what the objects refer to, but the input lacks.
func UnresolvedReferences(objects ...*Object) []model.Reference {
	var missing []model.Reference
	for _, o := range objects {
		missing = append(missing, o.unresolved...)
	}
	return missing
}
