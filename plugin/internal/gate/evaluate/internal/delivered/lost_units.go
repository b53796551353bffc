package delivered

import (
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
	return withoutOutput.unitThatLost(o) != nil
}

// unitThatLost returns the unit whose missing output explains the absence of an object, or nil.
func (withoutOutput UnitsWithoutOutput) unitThatLost(o *apply.Outcome) *target.Unit {
	return o.LostBy(func(u *target.Unit) bool { return withoutOutput[u] })
}

// LostPool is a pool of the base whose unit has no output in the head.
type LostPool struct {
	Pool verdict.Pool
	// Unit is that of the head.
	Unit *target.Unit
}

// setPoolsAside takes out the pools of these units. Otherwise approving a unit would approve their deletion.
func (withoutOutput UnitsWithoutOutput) setPoolsAside(scope *pipeline.Scope, pools []verdict.Pool) (others []verdict.Pool, lost []LostPool) {
	if len(withoutOutput) == 0 {
		return pools, nil
	}
	for _, p := range pools {
		definition := verdict.DefinitionOf(p.Rollout)
		switch u := withoutOutput.unitThatLost(scope.Outcome(definition)); {
		case u == nil:
			others = append(others, p)
		case !p.IsCluster() || hasTopology(scope, definition): // The machines of any other cluster are in its pools.
			lost = append(lost, LostPool{Pool: p, Unit: u})
		}
	}
	return others, lost
}
