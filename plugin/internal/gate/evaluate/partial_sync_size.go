package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/size"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// A chart and its values can reach the cluster at different times, which is a partial sync. If a commit
// renames the value "replicas" to "size", the new chart with the old values may render replicas: 0. The pool
// then shrinks, although it keeps its size in the head, the state after the whole commit.

// isSmallerThanHead reports whether the partial sync has a scale-down that the head does not intend.
func (partial partialSyncVerdict) isSmallerThanHead(mgmt management.Cluster, sizes *size.Reader, inHead map[verdict.Key]verdict.Pool) bool {
	shrinks := partial.scaleDown != nil || partial.pool.ScaledDown > 0
	if !shrinks || !partial.existsIn(mgmt) {
		return false
	}

	head, hasVerdict := inHead[verdict.KeyOf(partial.pool.Rollout)]
	if !hasVerdict {
		headKeepsPool := len(mgmt.OutcomeOfPool(partial.pool.Rollout).Desired) > 0
		return headKeepsPool
	}
	removedByHead, intended := sizes.ScaleDown(head.Rollout)
	if partial.scaleDown == nil && partial.pool.ScaledDown <= removedByHead {
		return false
	}
	if partial.scaleDown != nil && intended != nil {
		partialSize, headSize := *partial.scaleDown.ScaleDown.To, *intended.ScaleDown.To
		return partialSize < headSize
	}
	// The size does not matter if the head deletes the pool anyway, or is refused.
	return size.IsScalable(head.Rollout)
}

// withPartialSyncScaleDowns adds each scale-down to the pool's verdict. A risky one gets a warning, and
// counts at the gate with the setting gateScaleDown.
func withPartialSyncScaleDowns(mgmt management.Cluster, smaller []partialSyncVerdict, pools []verdict.Pool) ([]verdict.Pool, model.Result) {
	var warnings model.Result
	if len(smaller) == 0 {
		return pools, warnings
	}

	inHead := indexPools(pools)
	smallest := map[verdict.Key]int{}
	for _, partial := range smaller {
		key := verdict.KeyOf(partial.pool.Rollout)
		head, hasVerdict := inHead[key]
		if !hasVerdict {
			head = unchangedPool(*partial.pool.Rollout)
			inHead[key] = head
			pools = append(pools, head)
		}
		if !size.IsScalable(head.Rollout) {
			continue // another partial sync may have marked the pool as deleted since
		}

		// head holds a pointer to the verdict, so these writes reach pools.
		head.ScaledDown = max(head.ScaledDown, partial.pool.ScaledDown)
		if partial.scaleDown == nil {
			note := partial.note(mgmt)
			note.Because += "; in that state, the pool is scaled down"
			warnings.NotEvaluated = append(warnings.NotEvaluated, note)
			continue
		}
		if earlier, warned := smallest[key]; warned && earlier <= *partial.scaleDown.ScaleDown.To {
			continue
		}
		smallest[key] = *partial.scaleDown.ScaleDown.To
		if partial.pool.GatedScaleDown != nil {
			gateScaleDown(head, withFormerOfBoth(*partial.pool.GatedScaleDown, head.GatedScaleDown))
		}

		warning := partial.scaleDown.Warning
		warning.Message = partial.reason().String() + "; in that state, " + warning.Message
		warning.Statement = "" // Reports may show this short form instead, which lacks the partial sync.
		warning.Fix = &model.Fix{Description: partial.advice}
		warnings.Findings = append(warnings.Findings, warning)
	}
	verdict.Sort(pools)
	return pools, warnings
}
