package predict

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

func (p *pool) paused() bool {
	changed := nodepool.Pool{Object: p.after, Params: p.parameters}
	return changed.Paused()
}

func (p *pool) endsPause() bool {
	return p.baseHasStatus() && pauseEndsSooner(p.basePool, &nodepool.Pool{Object: p.after, Params: p.parameters})
}

// pauseEffect returns the effect of an edit of spec.pausedUntil. If the pause ends, now or earlier than
// before, pending changes roll out.
func (p *pool) pauseEffect() effect {
	changed := nodepool.Pool{Object: p.after, Params: p.parameters}
	edits := editAt(p.after, p.after.Get("spec", "pausedUntil"))
	ends := pauseEnds
	if at := changed.Resumes(); !at.IsZero() {
		ends = pauseEndsAt.With(at.UTC().Format(time.RFC3339))
	}
	if p.basePool != nil && pauseEndsSooner(p.basePool, &changed) {
		if p.explainedBase().WillWrite() == nodepool.Yes {
			return effect{rolls: nodepool.Yes, kind: resumingEdit, edits: edits, reason: pendingChangeRolls.With(ends)}
		}

		for _, name := range []string{nodepool.UpdatingVersion, nodepool.UpdatingConfig} {
			if c, _ := p.basePool.Conditions.Get(name); c.True() {
				return effect{rolls: nodepool.Unknown, edits: edits, reason: conditionShowsPending.With(ends, name)}
			}
		}

		if p.before.Rendered() { // a manifest that no API server has seen
			return effect{rolls: nodepool.Unknown, edits: edits, reason: changeMayBePending.With(ends)}
		}
	}
	return noRollout("spec.pausedUntil changes, which does not roll nodes")
}

// pauseEndsSooner reports whether a change ends a pause, or gives it an earlier end than it had.
func pauseEndsSooner(was, is *nodepool.Pool) bool {
	switch {
	case !was.Paused():
		return false
	case !is.Paused():
		return true
	case is.Resumes().IsZero():
		return false
	}
	return was.Resumes().IsZero() || is.Resumes().Before(was.Resumes())
}

func (p *pool) endsOnDelete() bool {
	return poolspec.OwnStrategy(p.before).OnDelete() && !poolspec.OwnStrategy(p.after).OnDelete()
}

// mayHaveOutdatedMachines is false only if the status shows that the last rollout is complete.
func (p *pool) mayHaveOutdatedMachines() bool {
	if !p.baseHasStatus() {
		return true
	}
	reportsRest := false
	for _, name := range []string{nodepool.UpdatingVersion, nodepool.UpdatingConfig, nodepool.UpdatingTemplate} {
		c, _ := p.basePool.Conditions.Get(name)
		if c.True() {
			return true
		}
		reportsRest = reportsRest || c.False()
	}
	if w := p.basePool.Workload; w != nil && w.Counters.Updated != nil && w.Counters.Total != nil {
		return *w.Counters.Updated < *w.Counters.Total
	}
	return !reportsRest
}
