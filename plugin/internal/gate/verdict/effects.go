package verdict

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A change may do several things to a HyperShift NodePool, such as give it a new release, which replaces its
// nodes, and scale it, which does not. The verdict publishes that in four fields, which this file keeps in step:
//
//	Effects  one for each such thing, with the edited fields; IsCause marks the one that decides the verdict
//	Reasons  the sentence of each effect, in the same order
//	Cause    the sentence of the deciding effect
//	Because  the edited fields of the deciding effect; a pool of Cluster API has only these

func decidingEdits(effects []wording.Effect) []rollout.Cause {
	for _, e := range effects {
		if e.IsCause {
			return lists.Map(e.Edits, toCause)
		}
	}
	return nil
}

// toCause converts between two types for one edited field: that of a NodePool's effect, and that of Because.
func toCause(e wording.Edit) rollout.Cause {
	return rollout.Cause{Path: e.Path, From: e.From, To: e.To, Position: e.Position}
}

func toEdit(c rollout.Cause) wording.Edit {
	return wording.Edit{Path: c.Path, From: c.From, To: c.To, Position: c.Position}
}

// recordReason adds an effect for a later correction of the verdict. A reason that overrides the earlier ones
// comes first, and decides. An Additional one, such as an upgrade of the operator, comes last, and decides
// only if the pool would not roll otherwise.
func (p Pool) recordReason(correction Revision) {
	nodePool := p.nodePool
	overrides := !correction.Additional
	added := wording.Effect{
		Text:    correction.Reason.String(),
		Edits:   lists.Map(correction.Edits, toEdit),
		IsCause: overrides || p.Rolls == rollout.No,
		MayRoll: true,
	}
	effects := slices.Clone(nodePool.Effects)
	if added.IsCause {
		nodePool.Cause, nodePool.CauseKey = correction.Reason.String(), correction.Reason.Key()
		for i := range effects {
			effects[i].IsCause = false
		}
	}

	if overrides {
		effects = slices.Insert(effects, 0, added)
		nodePool.Field = "" // it was the field of the overridden cause
	} else {
		effects = append(effects, added)
		nodePool.Forecast = nil // it was computed without this reason
	}
	nodePool.Effects = effects
	nodePool.Reasons = lists.Map(effects, wording.Effect.String)
}

// Locate corrects the file and line of each edited field. locate returns a corrected copy of Because, so for
// a NodePool it is called once for each effect.
func (p Pool) Locate(locate func(*rollout.Rollout) []rollout.Cause) {
	if !p.IsNodePool() {
		p.Because = locate(p.Rollout)
		return
	}

	effects := slices.Clone(p.nodePool.Effects)
	for i, e := range effects {
		withOneEffect := *p.Rollout
		withOneEffect.Because = lists.Map(e.Edits, toCause)
		effects[i].Edits = lists.Map(locate(&withOneEffect), toEdit)
	}
	p.nodePool.Effects = effects
	p.Because = decidingEdits(effects)
}

// RewriteReasons updates Reasons and Cause after a report has hidden the secret values in Effects. Only the
// sentences that quote edited values need that.
func RewriteReasons(nodePool *predict.Change) {
	for i, e := range nodePool.Effects {
		if !e.ListsEdits {
			continue
		}
		nodePool.Reasons[i] = e.String()
		if e.IsCause {
			nodePool.Cause = nodePool.Reasons[i]
		}
	}
}
