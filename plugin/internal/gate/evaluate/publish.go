package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/upgrade"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/scope"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// publish ends the revision of verdicts, and gives them the form that reports read.
func publish(sides scope.Sides, clusters []upgrade.Judged, pools []verdict.Pool, found model.Result) Verdicts {
	rollouts, nodePools := verdict.Split(pools)
	slices.SortStableFunc(nodePools, compareNodePools)
	found.Merge(unknownNodePools(sides.Desired, nodePools, found.NotEvaluated))

	return Verdicts{Clusters: clusters, Rollouts: rollouts, NodePools: nodePools, Classes: classesOf(sides, rollouts), Result: found}
}

func classesOf(sides scope.Sides, rollouts []rollout.Rollout) map[[2]string]string {
	classes := map[[2]string]string{}
	for i := range rollouts {
		r := &rollouts[i]
		key := [2]string{r.Namespace, r.Cluster}
		if _, seen := classes[key]; seen {
			continue
		}

		classes[key] = ""
		if c := sides.Latest(verdict.ClusterOf(r)); c != nil {
			classes[key] = topology.ClassOf(c)
		}
	}
	return classes
}

// unknownNodePools lists unknown verdicts as not evaluated, as the rules of Cluster API
// do themselves, so that --require-complete sees them.
func unknownNodePools(desired *model.Snapshot, nodePools []predict.Change, listed []model.NotEvaluated) (out model.Result) {
	explained := map[model.Reference]bool{}
	for _, n := range listed {
		if n.Object != nil {
			explained[n.Object.Reference()] = true
		}
	}

	for _, n := range nodePools {
		ref := verdict.NodePoolOf(n)
		if n.Rolls != nodepool.Unknown || explained[ref] {
			continue
		}
		if o := scope.Find(ref, desired); o != nil {
			out.NotEvaluated = append(out.NotEvaluated, model.NotEvaluated{ID: unaccountedID, Object: o.Ref(), Because: n.Cause, How: reviewIt})
		}
	}
	return out
}
