package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/size"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// A pool can shrink while only one of a chart and its values has arrived (see chart_order.go). If a
// commit renames the value "replicas" to "size", the new chart with the old values may render replicas: 0.

// isSmallerThanHead reports whether the partial sync has a risky scale-down that the head does not intend.
func (partial partialSyncVerdict) isSmallerThanHead(mgmt management.Cluster, sizes *size.Reader, inHead map[verdict.Key]verdict.Pool) bool {
	if partial.scaleDown == nil || !partial.existsIn(mgmt) {
		return false
	}

	head, hasVerdict := inHead[verdict.KeyOf(partial.pool.Rollout)]
	if !hasVerdict {
		return len(mgmt.OutcomeOfPool(partial.pool.Rollout).Desired) > 0 // The head keeps the pool as it is.
	}
	if _, intended := sizes.ScaleDown(head.Rollout); intended != nil {
		return *partial.scaleDown.ScaleDown.To < *intended.ScaleDown.To
	}
	return size.IsScalable(head.Rollout)
}

// withPartialSyncScaleDowns warns of each scale-down, and adds it to the pool's verdict.
// With the setting gateScaleDown, the gate counts it too.
func withPartialSyncScaleDowns(smaller []partialSyncVerdict, pools []verdict.Pool) ([]verdict.Pool, model.Result) {
	var warnings model.Result
	if len(smaller) == 0 {
		return pools, warnings
	}

	inHead := indexPools(pools)
	for _, partial := range smaller {
		key := verdict.KeyOf(partial.pool.Rollout)
		head, hasVerdict := inHead[key]
		if !hasVerdict {
			head = unchangedPool(*partial.pool.Rollout)
			inHead[key] = head
			pools = append(pools, head)
		}
		if !size.IsScalable(head.Rollout) {
			continue // another partial sync may delete the pool
		}

		head.ScaledDown = max(head.ScaledDown, partial.pool.ScaledDown)
		if partial.pool.GatedScaleDown != nil {
			gateScaleDown(head, *partial.pool.GatedScaleDown)
		}

		warning := partial.scaleDown.Warning
		warning.Message = partial.reason().String() + "; in that state, " + warning.Message
		warning.Statement = ""
		warning.Fix = &model.Fix{Description: partial.advice}
		warnings.Findings = append(warnings.Findings, warning)
	}
	verdict.Sort(pools)
	return pools, warnings
}
