package predict

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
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
	case hasEffect(releaseEdit, nodepool.Yes):
		return nodepool.No
	case p.baseHasStatus() && p.failingStepInBase().ReportsUpdates() && p.explainedBase().Gates.Version == nodepool.Yes:
		return nodepool.No // The base already waits for a new release.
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
