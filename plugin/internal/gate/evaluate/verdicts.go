package evaluate

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/upgrade"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Verdicts say whether each cluster and pool rolls, with the findings behind that.
type Verdicts struct {
	// Clusters are those with a topology, sorted by namespace and name.
	Clusters []upgrade.Judged
	// Rollouts are sorted by namespace, cluster, kind and name.
	Rollouts []rollout.Rollout
	// NodePools are sorted by namespace and name.
	NodePools []predict.Change
	// Classes names the ClusterClass of Clusters, by namespace and name.
	Classes map[[2]string]string
	model.Result
}

// Pools lists the verdicts about all pools, NodePools last. Rollouts and NodePools are only the form in
// which reports publish this list. The snapshots, which are optional, supply the manifests of NodePools.
func (v *Verdicts) Pools(snapshots ...*model.Snapshot) []verdict.Pool {
	return verdict.Join(v.Rollouts, v.NodePools, snapshots...)
}

func (v *Verdicts) setPools(pools []verdict.Pool) {
	v.Rollouts, v.NodePools = verdict.Split(pools)
	slices.SortStableFunc(v.NodePools, compareNodePools)
}

func compareNodePools(a, b predict.Change) int {
	return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
}

// allPools is Pools in the form that the gate's rules take.
func (v *Verdicts) allPools(snapshots ...*model.Snapshot) []rollout.Rollout {
	out := slices.Clip(v.Rollouts)
	for _, n := range v.NodePools {
		r := *verdict.OfNodePool(n, snapshots...).Rollout
		r.New = n.Change == "create"
		out = append(out, r)
	}
	return out
}
