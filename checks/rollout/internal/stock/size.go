package stock

import (
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// Size returns the minimum number of machines that a pool has after the change.
func Size(p compare.Pool) int {
	size := p.Size()
	minSize, autoscaled := autoscalerMinimum(size)
	if replicas, hasReplicas := size.Replicas.Int(); hasReplicas && !autoscaled {
		return replicas
	}
	if p.Machines != nil {
		return max(*p.Machines, minSize)
	}
	if autoscaled || len(p.Object.Placeholders) > 0 { // with an unresolved variable, the size may be 0
		return minSize
	}
	return 1 // the default of the webhooks
}

func autoscalerMinimum(size poolspec.Size) (minSize int, isSet bool) {
	minSize, err := strconv.Atoi(size.Min.Text())
	return minSize, err == nil
}

// Grows reports whether the change creates a pool, or raises its replicas or its autoscaler's minimum.
func Grows(p compare.Pool) bool {
	if p.IsCreated() {
		return true
	}
	if p.Old == nil {
		return false
	}

	old := poolspec.SizeIn(p.DefinitionIn(p.Old))
	replicas, hasReplicas := old.Replicas.Int()
	minSize, autoscaled := autoscalerMinimum(old)
	if !hasReplicas && !autoscaled {
		return false // the base does not show a size
	}
	return Size(p) > max(replicas, minSize)
}

// oldSize is how many machines a pool has at most before the change.
func oldSize(p compare.Pool) int {
	if p.Old == nil {
		return 0
	}

	replicas, hasReplicas := poolspec.SizeIn(p.DefinitionIn(p.Old)).Replicas.Int()
	if !hasReplicas {
		replicas = Size(p)
	}

	// An unfinished rollout may already have created its surge machine.
	if poolInBase := p.Observed(); poolInBase != nil {
		running, _ := poolInBase.Get("status", "replicas").Int()
		return max(replicas, running)
	}
	return replicas
}
