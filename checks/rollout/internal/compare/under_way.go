package compare

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

// A cluster is often still working on an earlier change:
//
//	Monday   A commit raises spec.topology.version. The control plane upgrades, and the workers wait.
//	Tuesday  The change that is being checked scales a pool. The workers still have the old version.
//
// Blocking Tuesday's change would not stop their upgrade. So a change is compared with what the cluster
// has already been asked for, and a rollout that it neither causes nor releases is marked as under way.

// alreadyUnderWay has a key that baselines store, so edit only the text.
var alreadyUnderWay = wording.New(
	"a rollout is already under way or due: the change adds nothing",
	"a rollout was already under way or due before this change, and the change does not add to it",
)

// explainEarlierRollout completes the verdict of a pool whose machines were outdated before the change,
// if no edit replaces them again.
func (m *assessment) explainEarlierRollout(p *pool) {
	switch {
	case p.topology != nil:
		if p.awaitsRequestedVersion() {
			p.markUpgradeUnderWay(p.upgradeStrategy())
		}
	case p.currentOutcome().replacesWithoutEdit() && p.old != nil:
		released := cmp.Or(m.standaloneResumeReason(p), m.skippedCheckReason(p))
		why := cmp.Or(released, alreadyUnderWay)
		p.Why, p.WhyKey = why.String(), why.Key()
		p.UnderWay = released.IsZero()
	}
}

func (o outcome) replacesWithoutEdit() bool { return o.rolls == Yes && len(o.causes) == 0 }

// markUpgradeUnderWay reports an earlier upgrade, unless the change has an effect of its own on the pool.
func (r *Rollout) markUpgradeUnderWay(how string) {
	hasOwnEffect := r.Rolls != No || r.Replaces()
	versionReplacesNothing := r.ByImage || r.Hosted || r.Empty()
	if hasOwnEffect || versionReplacesNothing {
		return
	}
	replaces(how, []Cause{}).writeTo(r)
	r.Why, r.WhyKey = alreadyUnderWay.String(), alreadyUnderWay.Key()
	r.UnderWay = true
}

// awaitsRequestedVersion reports whether the topology controller has yet to give the pool a version that
// the old Cluster already asked for.
func (p *pool) awaitsRequestedVersion() bool {
	if !p.keepsRequestedVersion {
		return false
	}
	running := cmp.Or(p.observedControlPlaneVersion(), p.topology.observedVersion(p.key))
	return running != "" && running != p.topology.after.version(p.key)
}

func (p *pool) upgradeStrategy() string {
	if poolspec.OwnStrategy(p.observed).OnDelete() {
		return OnDelete
	}
	return Replace
}

// poolsKeepingRequestedVersion finds the existing pools for which the change neither asks for another
// version, nor ends anything that holds back an upgrade.
func (t *topology) poolsKeepingRequestedVersion() map[poolKey]bool {
	if topologyVersion(t.old) != topologyVersion(t.new) {
		return nil
	}
	// An upgrade over several minors stops for a pool that is held back, and continues once that is released.
	if t.isControlPlaneBehind() && t.endsAnyDeferral() {
		return nil
	}

	keeps := map[poolKey]bool{controlPlaneKey: t.entryResumeReason(controlPlaneKey, controlPlaneEntry(t.old), controlPlaneEntry(t.new)).IsZero()}
	deferredBefore, deferredAfter := deferredPools(t.old), deferredPools(t.new)
	newEntries := workerEntries(t.new)
	for key, oldEntry := range workerEntries(t.old) {
		entry, stays := newEntries[key]
		oldPin, pin := t.pinnedVersion(oldEntry), t.pinnedVersion(entry)
		sameVersion := cmp.Or(oldPin, topologyVersion(t.old)) == cmp.Or(pin, topologyVersion(t.new))
		wasDeferred := deferredBefore[key] && oldPin == ""
		isDeferred := deferredAfter[key] && pin == ""
		isReleased := wasDeferred && !isDeferred || !t.entryResumeReason(key, oldEntry, entry).IsZero()
		keeps[key] = stays && sameVersion && !isReleased
	}
	return keeps
}

// isControlPlaneBehind reports whether the base shows that the control plane lacks the old Cluster's version.
func (t *topology) isControlPlaneBehind() bool {
	observed := t.observedControlPlane()
	return observed != nil && engine.WithV(VersionOf(observed).Text()) != topologyVersion(t.old)
}

func (t *topology) endsAnyDeferral() bool {
	deferredAfter := deferredPools(t.new)
	for key, wasDeferred := range deferredPools(t.old) {
		if wasDeferred && !deferredAfter[key] {
			return true
		}
	}
	return false
}
