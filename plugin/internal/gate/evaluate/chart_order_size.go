package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/size"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// A pool can shrink while only one of a chart and its values has arrived (see chart_order.go). If a
// commit renames the value "replicas" to "size", the new chart with the old values may render replicas: 0.

// isSmallerThanHead reports whether the mixed state has a risky scale-down that the head does not intend.
func (m mixedVerdict) isSmallerThanHead(mgmt management.Cluster, sizes *size.Reader, inHead map[verdict.Key]verdict.Pool) bool {
	if m.scaleDown == nil || !m.existsIn(mgmt) {
		return false
	}

	head, hasVerdict := inHead[verdict.KeyOf(m.pool.Rollout)]
	if !hasVerdict {
		return len(mgmt.OutcomeOfPool(m.pool.Rollout).Desired) > 0
	}
	if _, intended := sizes.ScaleDown(head.Rollout); intended != nil {
		return *m.scaleDown.ScaleDown.To < *intended.ScaleDown.To
	}
	return size.IsScalable(head.Rollout)
}

// withMixedScaleDowns warns of each scale-down. With the setting gateScaleDown, the gate counts it too.
func withMixedScaleDowns(smaller []mixedVerdict, pools []verdict.Pool) ([]verdict.Pool, model.Result) {
	var warnings model.Result
	if len(smaller) == 0 {
		return pools, warnings
	}

	inHead := indexPools(pools)
	for _, m := range smaller {
		key := verdict.KeyOf(m.pool.Rollout)
		head, hasVerdict := inHead[key]
		if !hasVerdict {
			head = unchangedPool(*m.pool.Rollout)
			inHead[key] = head
			pools = append(pools, head)
		}
		if !size.IsScalable(head.Rollout) {
			continue // another mixed state may delete the pool
		}

		head.ScaledDown = max(head.ScaledDown, m.pool.ScaledDown)
		if m.pool.GatedScaleDown != nil {
			gateScaleDown(head, *m.pool.GatedScaleDown)
		}

		warning := m.scaleDown.Warning
		warning.Message = m.reason().String() + "; in that state, " + warning.Message
		warning.Statement = ""
		warning.Fix = &model.Fix{Description: m.advice}
		warnings.Findings = append(warnings.Findings, warning)
	}
	verdict.Sort(pools)
	return pools, warnings
}
