package predict

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Removed is the Change of a pool that only the base has. Manifests do not show whether it is pruned.
const (
	Removed    = "removed"
	howDeleted = "Deleted"
)

// removed finds the objects of a kind that the input no longer has.
func (in *Input) removed(gk model.GroupKind) []*model.Object {
	if in.Base == nil || !in.SameFiles {
		return nil
	}
	return lists.Filter(in.Base.List(gk, ""), func(o *model.Object) bool {
		_, stays := in.New.Get(gk, o.Namespace, o.Name)
		return !stays
	})
}

func removedPool(o *model.Object) Change {
	return Change{
		Namespace: o.Namespace, Name: o.Name, FormerCluster: clusterName(o), Change: Removed, Rolls: nodepool.Unknown, How: howDeleted,
		Reasons: []string{poolRemoved.String()}, Effects: []wording.Effect{{Text: poolRemoved.String()}}, CauseKey: poolRemoved.Key(),
	}
}

func clusterRemovedEffect(cluster string) effect {
	return effect{rolls: nodepool.Unknown, reason: clusterRemoved.With(cluster)}
}

// pruningNotes returns a not-evaluated note for each removed object, since it may or may not be pruned.
func (in *Input) pruningNotes() []model.NotEvaluated {
	var out []model.NotEvaluated
	for _, kind := range []struct {
		model.GroupKind
		machines string
	}{{nodepool.NodePoolKind, "its machines"}, {nodepool.HostedClusterKind, "the machines of its pools"}} {
		for _, o := range in.removed(kind.GroupKind) {
			n := model.RemovalNote("it", kind.machines)
			n.Object = o.Ref()
			out = append(out, n)
		}
	}
	return out
}
