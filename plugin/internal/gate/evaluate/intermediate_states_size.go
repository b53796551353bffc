package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/size"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// A chart and its values can reach the cluster at different times, which gives an intermediate state. If a commit
// renames the value "replicas" to "size", the new chart with the old values may render replicas: 0. The pool
// then shrinks, although it keeps its size in the head, the state after the whole commit.

// isSmallerThanHead reports whether the intermediate state has a scale-down that the head does not intend.
func (intermediate intermediateVerdict) isSmallerThanHead(mgmt management.Cluster, sizes *size.Reader, inHead map[verdict.Key]verdict.Pool) bool {
	shrinks := intermediate.scaleDown != nil || intermediate.pool.ScaledDown > 0
	if !shrinks || !intermediate.existsIn(mgmt) {
		return false
	}

	head, hasVerdict := inHead[verdict.KeyOf(intermediate.pool.Rollout)]
	if !hasVerdict {
		headKeepsPool := len(mgmt.OutcomeOfPool(intermediate.pool.Rollout).Desired) > 0
		return headKeepsPool
	}
	removedByHead, intended := sizes.ScaleDown(head.Rollout)
	if intermediate.scaleDown == nil && intermediate.pool.ScaledDown <= removedByHead {
		return false
	}
	if intermediate.scaleDown != nil && intended != nil {
		partialSize, headSize := *intermediate.scaleDown.ScaleDown.To, *intended.ScaleDown.To
		return partialSize < headSize
	}
	// The size does not matter if the head deletes the pool anyway, or is refused.
	return size.IsScalable(head.Rollout)
}

// withIntermediateScaleDowns adds each scale-down to the pool's verdict. A risky one gets a warning, and
// counts at the gate with the setting gateScaleDown.
func withIntermediateScaleDowns(mgmt management.Cluster, smaller []intermediateVerdict, pools []verdict.Pool) ([]verdict.Pool, model.Result) {
	var warnings model.Result
	if len(smaller) == 0 {
		return pools, warnings
	}

	inHead := indexPools(pools)
	smallest := map[verdict.Key]int{}
	for _, intermediate := range smaller {
		key := verdict.KeyOf(intermediate.pool.Rollout)
		head, hasVerdict := inHead[key]
		if !hasVerdict {
			head = unchangedPool(*intermediate.pool.Rollout)
			inHead[key] = head
			pools = append(pools, head)
		}
		if !size.IsScalable(head.Rollout) {
			continue // another intermediate state may have marked the pool as deleted since
		}

		// head holds a pointer to the verdict, so these writes reach pools.
		head.ScaledDown = max(head.ScaledDown, intermediate.pool.ScaledDown)
		if intermediate.scaleDown == nil {
			note := intermediate.note(mgmt)
			note.Because += "; in that state, the pool is scaled down"
			warnings.NotEvaluated = append(warnings.NotEvaluated, note)
			continue
		}
		if earlier, warned := smallest[key]; warned && earlier <= *intermediate.scaleDown.ScaleDown.To {
			continue
		}
		smallest[key] = *intermediate.scaleDown.ScaleDown.To
		if intermediate.pool.GatedScaleDown != nil {
			gateScaleDown(head, withFormerOfBoth(*intermediate.pool.GatedScaleDown, head.GatedScaleDown))
		}

		warning := intermediate.scaleDown.Warning
		warning.Message = intermediate.reason().String() + "; in that state, " + warning.Message
		warning.Statement = "" // Reports may show this short form instead, which lacks the intermediate state.
		warning.Fix = &model.Fix{Description: intermediate.advice}
		warnings.Findings = append(warnings.Findings, warning)
	}
	verdict.Sort(pools)
	return pools, warnings
}
