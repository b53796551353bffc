package nodepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// This file reads the NodePool conditions UpdatingConfig and UpdatingVersion. While one is True, its
// message ends with the target of the update: a hash or a version. An in-place upgrade may report
// its progress instead.

// conditionShowsUpdate returns whether an up-to-date Updating* condition shows an update. Its status can
// mislead in two ways:
//
//   - The reconcile that finishes an upgrade to 4.18.6 first writes UpdatingVersion=True, and then sets
//     status.version to 4.18.6. So True proves nothing if its target is already recorded as completed.
//   - A failed in-place upgrade is False, although it is unfinished.
func conditionShowsUpdate(p *Pool, typ string) Answer {
	c, ok := p.Current(typ)
	switch {
	case !ok:
		return Unknown
	case c.True() && p.isRecordedAsCompleted(lastWord(c.Message)), c.True() && p.quotesCompletedUpdateInPlace(c):
		return Unknown
	case c.True(), c.Reason == InPlaceFailed:
		return Yes
	case c.False():
		return No
	}
	return Unknown
}

// isRecordedAsCompleted reports whether a version or hash is the one that status.version or an annotation of
// the NodePool records for the last completed rollout.
func (p *Pool) isRecordedAsCompleted(target string) bool {
	return target != "" && slices.ContainsFunc([]Fact{
		p.Versions.Completed, p.Hashes.RolloutBaseline, p.Hashes.CompletedConfig,
	}, func(f Fact) bool { return f.Is(target) })
}

// quotesCompletedUpdateInPlace reports whether a condition still has the upgrader's count for a payload that has
// since reached all nodes. The operator writes its conditions before it looks for the completion.
func (p *Pool) quotesCompletedUpdateInPlace(c Condition) bool {
	target := conditions.InPlaceTarget(c.Message)
	return target != "" && p.Hashes.Completed.Is(target)
}

func conditionsShowAnyUpdate(p *Pool) bool {
	return conditionShowsUpdate(p, UpdatingConfig) == Yes || conditionsShowVersionUpdate(p)
}

func conditionsRuleOutUpdate(p *Pool) bool {
	return conditionShowsUpdate(p, UpdatingConfig) == No && conditionShowsUpdate(p, UpdatingVersion) == No
}

// conditionsShowVersionUpdate reports whether UpdatingVersion shows an update. If the input lacks that
// condition, it compares the releases in the spec and the status, as the operator does. A result of false does
// not rule out an upgrade: the other conditions may be from the reconcile that completed it.
func conditionsShowVersionUpdate(p *Pool) bool {
	if _, present := p.Conditions.Get(UpdatingVersion); present {
		return conditionShowsUpdate(p, UpdatingVersion) == Yes
	}
	if _, operatorHasSeenSpec := p.Current(UpdatingConfig); !operatorHasSeenSpec {
		return false
	}
	if p.assumption(KeyVersion).Known {
		return false // The release comes from the flag --assume, so the operator may not have seen it.
	}

	requested := requestedVersion(p)
	completed := p.completedVersion()
	if !requested.Set() || !completed.Set() {
		return false
	}
	return requested.Value != completed.Value
}
