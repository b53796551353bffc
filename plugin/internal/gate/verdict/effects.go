package verdict

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A pool of Cluster API lists only the edits that roll it, in Because. A NodePool lists the effect of
// every edit, and its Because has the edits of the one effect that decides the verdict.

// effectsOf returns an effect for each reason of a NodePool. A program that builds its own report sets
// only the reasons.
func effectsOf(n predict.Change) []wording.Effect {
	if len(n.Effects) == len(n.Reasons) {
		return n.Effects
	}
	return lists.Map(n.Reasons, func(reason string) wording.Effect { return wording.Effect{Text: reason, IsCause: reason == n.Cause} })
}

func decidingEdits(effects []wording.Effect) []rollout.Cause {
	for _, e := range effects {
		if e.IsCause {
			return lists.Map(e.Edits, toCause)
		}
	}
	return nil
}

func toCause(e wording.Edit) rollout.Cause {
	return rollout.Cause{Path: e.Path, From: e.From, To: e.To, Position: e.Position}
}

func toEdit(c rollout.Cause) wording.Edit {
	return wording.Edit{Path: c.Path, From: c.From, To: c.To, Position: c.Position}
}

// recordReason adds the reason of a revision to the effects of a NodePool.
func (p Pool) recordReason(to Revision) {
	n := p.nodePool
	added := wording.Effect{Text: to.Reason.String(), Edits: lists.Map(to.Edits, toEdit), IsCause: !to.Additional || p.Rolls == rollout.No}
	effects := slices.Clone(n.Effects)
	if added.IsCause {
		n.Cause, n.CauseKey = to.Reason.String(), to.Reason.Key()
		for i := range effects {
			effects[i].IsCause = false
		}
	}

	if to.Additional {
		effects = append(effects, added)
		n.Forecast = nil // the forecast covers only the reasons of the rules
	} else {
		effects = slices.Insert(effects, 0, added)
		n.Field = ""
	}
	n.Effects = effects
	n.Reasons = lists.Map(effects, wording.Effect.String)
}

// Locate gives the pool's edits better positions. locate returns the Because of a verdict with those positions.
func (p Pool) Locate(locate func(*rollout.Rollout) []rollout.Cause) {
	if !p.IsNodePool() {
		p.Because = locate(p.Rollout)
		return
	}

	effects := slices.Clone(p.nodePool.Effects)
	for i, e := range effects {
		alone := *p.Rollout
		alone.Because = lists.Map(e.Edits, toCause)
		effects[i].Edits = lists.Map(locate(&alone), toEdit)
	}
	p.nodePool.Effects = effects
	p.Because = decidingEdits(effects)
}

// RewriteReasons writes those sentences of a NodePool again that show values. A report calls it once it
// has hidden the secrets among the values.
func RewriteReasons(n *predict.Change) {
	for i, e := range effectsOf(*n) {
		if !e.ListsEdits {
			continue
		}
		n.Reasons[i] = e.String()
		if e.IsCause {
			n.Cause = n.Reasons[i]
		}
	}
}
