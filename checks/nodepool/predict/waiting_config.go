package predict

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// WaitingConfig says for each NodePool of the base whether a pause or an error holds back an edit of its nodes'
// configuration. The edit may be in the base or in the manifests. An edit that waits together with a new release
// does not count, because the rollout of that release takes it along.
func WaitingConfig(in *Input) map[model.Reference]nodepool.Answer {
	pairer := newPoolPairer(in)
	out := map[model.Reference]nodepool.Answer{}
	for _, o := range in.Base.ListUnambiguous(model.NodePoolKind) {
		out[o.Reference()] = pairer.readPool(model.FindIn(o.Reference(), in.New, in.Base)).hasWaitingConfig()
	}
	return out
}

func (p *pool) hasWaitingConfig() nodepool.Answer {
	pausedAfter := poolspec.PausedUntil(p.after, p.parameters.Now).Active()
	stoppedBefore := p.basePool.Paused() || p.failingStepInBase() != reconcile.None
	if !stoppedBefore && !pausedAfter {
		return nodepool.No
	}

	effects := p.effects()
	hasEffect := func(kind editKind, rolls nodepool.Answer) bool {
		return slices.ContainsFunc(effects, func(e effect) bool { return e.kind == kind && e.rolls == rolls })
	}
	switch {
	case p.rollsOutRelease(effects):
		return nodepool.No
	case hasEffect(ordinaryEdit, nodepool.Yes):
		return nodepool.Yes
	case hasEffect(ordinaryEdit, nodepool.Unknown):
		return nodepool.Unknown
	case !stoppedBefore: // The pause only begins.
		return nodepool.No
	case !p.baseHasStatus(): // A manifest does not show what was edited since the pause began.
		return nodepool.Unknown
	}
	return p.payloadPending()
}

// rollsOutRelease reports whether the change brings a new release, or the base already waits for one.
func (p *pool) rollsOutRelease(effects []effect) bool {
	if slices.ContainsFunc(effects, func(e effect) bool { return e.kind == releaseEdit && e.rolls == nodepool.Yes }) {
		return true
	}
	return p.baseHasStatus() && p.failingStepInBase().ReportsUpdates() && p.explainedBase().Gates.Version == nodepool.Yes
}

// withLostEdits covers a pool that has been paused or blocked since the upgrade to generation C. The operator takes
// the configuration of its first complete reconcile as rolled out, so an edit rolls only if it is applied after that.
func (p *pool) withLostEdits(effects []effect) []effect {
	editsConfig := func(e effect) bool { return e.kind == ordinaryEdit && e.rolls == nodepool.Yes }
	if !slices.ContainsFunc(effects, editsConfig) || !p.baseHasStatus() || !p.explainedBase().MayLoseWaitingEdit() || p.rollsOutRelease(effects) {
		return effects
	}
	return lists.Map(effects, func(e effect) effect {
		if editsConfig(e) {
			return e.withAnswer(nodepool.Unknown, mayBeTakenAsRolledOut)
		}
		return e
	})
}
