package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/upgrade"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// toVerdicts converts the final verdicts of the pools to the form that reports read.
func toVerdicts(mgmt management.Cluster, clusters []upgrade.Judged, pools []verdict.Pool, result model.Result) Verdicts {
	rollouts, nodePools := verdict.Split(pools)
	slices.SortStableFunc(nodePools, compareNodePools)
	result.Merge(unknownNodePools(mgmt, nodePools, result.NotEvaluated))

	return Verdicts{Clusters: clusters, Rollouts: rollouts, NodePools: nodePools, Classes: classesOf(mgmt, rollouts), Result: result}
}

func classesOf(mgmt management.Cluster, rollouts []rollout.Rollout) map[[2]string]string {
	classes := map[[2]string]string{}
	for i := range rollouts {
		r := &rollouts[i]
		key := [2]string{r.Namespace, r.Cluster}
		if _, seen := classes[key]; seen {
			continue
		}

		classes[key] = ""
		if c := mgmt.Latest(verdict.ClusterOf(r)); c != nil {
			classes[key] = topology.ClassOf(c)
		}
	}
	return classes
}

// unknownNodePools adds a "not evaluated" note for each NodePool with an unknown verdict, so that
// --require-complete sees it. The rules of Cluster API add theirs themselves.
func unknownNodePools(mgmt management.Cluster, nodePools []predict.Change, listed []model.NotEvaluated) (out model.Result) {
	notes := map[model.Reference][]model.NotEvaluated{}
	for _, n := range listed {
		if n.Object != nil {
			notes[n.Object.Reference()] = append(notes[n.Object.Reference()], n)
		}
	}

	for _, n := range nodePools {
		ref := verdict.NodePoolOf(n)
		if n.Rolls != nodepool.Unknown || slices.ContainsFunc(notes[ref], func(note model.NotEvaluated) bool { return mayExplain(note, n) }) {
			continue
		}
		if o := mgmt.Desired.Find(ref); o != nil {
			out.NotEvaluated = append(out.NotEvaluated, model.NotEvaluated{ID: unaccountedID, Object: o.Ref(), Because: n.Cause, How: adviceForUnknownNodePool(mgmt, n)})
		}
	}
	return out
}

// mayExplain reports whether a note about a NodePool can be the reason for its unknown verdict. A missing
// version, such as that of the HostedCluster, is not the reason if another field than the release is in doubt.
func mayExplain(note model.NotEvaluated, n predict.Change) bool {
	return note.ID != "release-version" || n.Field == "" || n.Field == "spec.release.image"
}

// adviceForUnknownNodePool offers the cluster as the base if that may give an answer. Only a live NodePool shows
// which operator manages it and whether an edit is pending. It does not show what an unfamiliar field does.
func adviceForUnknownNodePool(mgmt management.Cluster, n predict.Change) string {
	old := mgmt.Base.Find(verdict.NodePoolOf(n))
	if old == nil || management.CameFromAPIServer(old) || n.Field != "" {
		return model.ReviewAdvice
	}
	return "use --base live, because the answer may depend on the NodePool's state in the cluster"
}
