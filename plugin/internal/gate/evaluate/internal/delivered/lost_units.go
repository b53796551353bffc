package delivered

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// UnitsWithoutOutput are units of the head that render only in the base, as when the cache has the old
// version of a chart. They fail the gate in place of their objects, which look removed.
type UnitsWithoutOutput map[*target.Unit]bool

// ExplainsAbsence reports whether an object looks removed only because one of the units has no output.
func (withoutOutput UnitsWithoutOutput) ExplainsAbsence(o *apply.Outcome) bool {
	if o == nil || o.Action != apply.MayDelete {
		return false
	}
	if len(o.RenderedInHead) > 0 || len(o.RenderedInBase) != 1 {
		return false
	}

	u := o.RenderedInBase[0].Unit
	if withoutOutput[target.UnbuiltParentInOtherRevision(u)] {
		return true
	}
	for u.OtherSide == nil && u.ParentUnit != nil {
		u = u.ParentUnit
	}
	return withoutOutput[u.OtherSide]
}

// withoutPools drops the pools of these units. Otherwise approving a unit would approve their deletion.
func (withoutOutput UnitsWithoutOutput) withoutPools(scope *pipeline.Scope, pools []verdict.Pool) []verdict.Pool {
	if len(withoutOutput) == 0 {
		return pools
	}
	return slices.DeleteFunc(pools, func(p verdict.Pool) bool {
		return withoutOutput.ExplainsAbsence(scope.Outcome(verdict.DefinitionOf(p.Rollout)))
	})
}
