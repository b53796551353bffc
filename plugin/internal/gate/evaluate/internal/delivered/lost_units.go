package delivered

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// LostUnits are units of the head that render only in the base, as when the cache has the old
// version of a chart. They fail the gate in place of their objects, which look removed.
type LostUnits map[*target.Unit]bool

// Hold reports whether an object looks removed only because one of the units has no output.
func (lost LostUnits) Hold(o *apply.Outcome) bool {
	if o == nil || o.Action != apply.MayDelete {
		return false
	}
	if len(o.Head) > 0 || len(o.Base) != 1 {
		return false
	}

	u := o.Base[0].Unit
	if lost[target.HiddenBy(u)] {
		return true
	}
	for u.Peer == nil && u.Owner != nil {
		u = u.Owner
	}
	return lost[u.Peer]
}

// withoutPools leaves out the pools of the units, or approving a unit would approve their deletion.
func (lost LostUnits) withoutPools(of *pipeline.Scope, pools []verdict.Pool) []verdict.Pool {
	if len(lost) == 0 {
		return pools
	}
	return slices.DeleteFunc(pools, func(p verdict.Pool) bool { return lost.Hold(of.Outcome(verdict.DefinitionOf(p.Rollout))) })
}
