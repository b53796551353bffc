package delivered

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// withoutRedundantClusterVerdicts drops the verdict of a Cluster without a topology if its pools are listed, since
// it has no other machines.
func withoutRedundantClusterVerdicts(plan *pipeline.Scope, pools []verdict.Pool) []verdict.Pool {
	hasPools := map[model.Reference]bool{}
	for _, p := range pools {
		if p.Kind != manifest.Cluster.Kind {
			hasPools[verdict.ClusterOf(p.Rollout)] = true
		}
	}

	return slices.DeleteFunc(pools, func(p verdict.Pool) bool {
		if p.Kind != manifest.Cluster.Kind || !hasPools[verdict.ClusterOf(p.Rollout)] {
			return false
		}
		outcome := plan.Outcome(verdict.ClusterOf(p.Rollout))
		if outcome == nil || len(outcome.Old) == 0 {
			return false
		}
		return model.ClassOf(outcome.Old[0]).Name == ""
	})
}
