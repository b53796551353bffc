package predict

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// inPlaceRevertWarning describes a change that may return an unfinished update in place to the payload of the last
// completed one. HyperShift's upgrader then has nothing to do, and leaves every node as it is:
//
//	                     completed  target  nodes
//	during the update    aaaa       bbbb    two have bbbb, three have aaaa
//	after a revert       aaaa       aaaa    the same, until the target is another payload
//
// No object shows the hash of the payload after the change, so the warning names its condition. The verdict stays
// that the pool rolls: it does if the payload differs in anything, and an approval made from git must still match.
func (p *pool) inPlaceRevertWarning(effects []effect) (warning effect, mayRevert bool) {
	if !poolspec.OwnStrategy(p.after).InPlace() || !p.baseHasStatus() {
		return effect{}, false
	}
	base := p.explainedBase()
	isUpdating := base.Rollout.Active == nodepool.Yes && base.Outdated != nodepool.No && base.Hashes.Completed.Set()
	if !isUpdating || !p.mayRequestCompletedPayload(effects) || hasManagementDrift(base) {
		return effect{}, false
	}

	kept := "the unfinished update"
	if from := p.oldVersion; from.Set() && !base.Versions.Completed.Is(from.Value) {
		kept = "release " + from.Value
	}
	condition := "if this reverts the unfinished update in place"
	if !slices.ContainsFunc(effects, editsConfiguration) {
		condition = "this reverts an unfinished update in place. Unless something else in the payload has changed since the last completed update"
	}
	return noRollout("warning: " + condition + ", HyperShift does not restore any node: those that it has updated or begun to update keep " + kept +
		". To reach all nodes, also make another change to the pool's configuration, such as a new entry in spec.config"), true
}

// editsConfiguration reports whether an edit other than of the release may change the payload.
func editsConfiguration(e effect) bool { return mayRollThroughPayload(e) && e.kind != releaseEdit }

// mayRequestCompletedPayload reports whether the change may return the pool to the payload of its last completed
// update. It is false if the release or the configuration is known to differ from that update's.
func (p *pool) mayRequestCompletedPayload(effects []effect) bool {
	base := p.explainedBase()
	completed := base.Versions.Completed
	if p.newVersion.Set() && completed.Set() && !completed.Is(p.newVersion.Value) {
		return false
	}

	// An operator with one hash also reports a new configuration if only the release brings another HAProxy image.
	updatingConfig, _ := base.Conditions.Get(nodepool.UpdatingConfig)
	if base.Operator.DualHash() && updatingConfig.True() {
		return slices.ContainsFunc(effects, editsConfiguration)
	}
	return slices.ContainsFunc(effects, mayRollThroughPayload)
}

// sameReconcile is how far apart the times of two conditions can be that one reconcile has changed.
const sameReconcile = 2 * time.Second

// hasManagementDrift reports whether HyperShift itself has changed the payload since the last completed update. A
// revert then gives another payload, which reaches every node. If that change was pending when the update began,
// ConfigUpdatePending turned False in the same reconcile.
func hasManagementDrift(base *nodepool.Pool) bool {
	if base.State == nodepool.ContinuedRollout {
		return true
	}

	pending, _ := base.Conditions.Get("ConfigUpdatePending")
	if !pending.False() || pending.Changed.IsZero() {
		return false
	}
	return slices.ContainsFunc([]string{nodepool.UpdatingConfig, nodepool.UpdatingVersion}, func(conditionType string) bool {
		updating, _ := base.Conditions.Get(conditionType)
		return updating.True() && updating.Changed.Sub(pending.Changed).Abs() <= sameReconcile
	})
}
