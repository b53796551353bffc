package compare

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

// These say why a pool rolls although the change does not edit its machines. Baselines store a hash of
// each key, so edit only the texts.
var (
	upgradeHookRemoved = wording.Phrase{
		Key:  "annotation %s no longer holds back upgrades",
		Text: "annotation %s no longer holds back upgrades",
	}
	upgradePathAdded = wording.Phrase{
		Key:  "ClusterClass %s now has the steps of an upgrade that was waiting",
		Text: "ClusterClass %s now has the steps of an upgrade that was waiting",
	}
	preflightCheckSkipped = wording.Phrase{
		Key:  "the preflight check %s no longer holds back new machines",
		Text: "the preflight check %s no longer holds back new machines",
	}
	onDeleteEndedReason = wording.New(
		"the strategy is no longer OnDelete",
		"the strategy is no longer OnDelete",
	)
	noLongerPaused = wording.Phrase{
		Key:  "%s is no longer paused",
		Text: "%s is no longer paused",
	}
)

func unpausedReason(o *model.Object) wording.Reason {
	return noLongerPaused.With(o.Kind + " " + o.Name)
}

func endsPause(before, after poolspec.Pause) bool { return before.Active() && !after.Active() }

func endsOnDelete(before, after poolspec.Strategy) bool {
	return before.OnDelete() && !after.OnDelete()
}

// resumeReason says how the change resumes a pool of a topology, by ending a pause or OnDelete, or
// returns no reason. Earlier edits may then replace machines, although this change edits no template.
func (t *topology) resumeReason(p *pool) wording.Reason {
	if !t.hadTopology() || t.new == nil {
		return wording.Reason{}
	}

	if p.key.isControlPlane() {
		return t.entryResumeReason(p.key, controlPlaneEntry(t.old), p.entry)
	}
	return t.entryResumeReason(p.key, workerEntries(t.old)[p.key], p.entry)
}

// entryResumeReason is resumeReason for the old and the new entry of a pool in spec.topology.
func (t *topology) entryResumeReason(key poolKey, oldEntry, entry model.Value) wording.Reason {
	before := poolspec.StrategyOf(key.kind, oldEntry, t.before.workerClass(key.kind, oldEntry))
	after := poolspec.StrategyOf(key.kind, entry, t.after.workerClass(key.kind, entry))
	switch {
	case endsPause(poolspec.TopologyPause(t.old), poolspec.TopologyPause(t.new)):
		return unpausedReason(t.new)
	case endsPause(poolspec.ClusterPause(t.old), poolspec.ClusterPause(t.new)):
		return unpausedReason(t.new)
	case poolspec.PauseAnnotation(oldEntry).Present() && !poolspec.PauseAnnotation(entry).Present():
		return noLongerPaused.With(cmp.Or(key.pool, "the control plane"))
	case endsOnDelete(before, after):
		return onDeleteEndedReason
	}
	return cmp.Or(t.upgradeHookReason(), t.classResumeReason())
}

// classResumeReason says how an edit of the ClusterClass lets the topology controller continue. That
// controller waits for a class that is not reconciled, and cannot cross two minors without the steps.
func (t *topology) classResumeReason() wording.Reason {
	if !t.before.hasClass() || !t.after.hasClass() {
		return wording.Reason{}
	}
	old, class := t.before.blueprint.class, t.after.blueprint.class
	switch {
	case endsPause(poolspec.OwnPause(old), poolspec.OwnPause(class)) && !isReconciled(old):
		return unpausedReason(class)
	case !hasUpgradeSteps(old) && hasUpgradeSteps(class) && t.awaitsSeveralMinors():
		return upgradePathAdded.With(class.Name)
	}
	return wording.Reason{}
}

// isReconciled reports whether the status shows that the controller has seen the object's last edit.
func isReconciled(o *model.Object) bool {
	observed := o.Find("status", "observedGeneration")
	return observed.Exists() && observed.Text() == o.Find("metadata", "generation").Text()
}

func hasUpgradeSteps(class *model.Object) bool {
	return len(class.Find("spec", "kubernetesVersions").Items()) > 0 || class.Find("spec", "upgrade", "external", "generateUpgradePlanExtension").Exists()
}

func (t *topology) awaitsSeveralMinors() bool {
	if !t.isControlPlaneBehind() {
		return false
	}
	requested := ParseVersion(t.old.Find("spec", "topology", "version"))
	return requested.Minor() > ParseVersion(VersionOf(t.observedControlPlane())).Minor()+1
}

// upgradeHookReason says if the change removes the last annotation that keeps an upgrade from starting.
func (t *topology) upgradeHookReason() wording.Reason {
	hook := firstUpgradeHook(t.old)
	if hook == "" || firstUpgradeHook(t.new) != "" {
		return wording.Reason{}
	}
	if t.observedControlPlane() != nil && !t.isControlPlaneBehind() { // No upgrade is waiting.
		return wording.Reason{}
	}
	return upgradeHookRemoved.With(hook)
}

func firstUpgradeHook(cluster *model.Object) string {
	for key := range cluster.Find("metadata", "annotations").Fields() {
		if poolspec.IsUpgradeHook(key) {
			return key
		}
	}
	return ""
}

// pendingChangesNote says that earlier changes may be pending on a resumed pool.
func (m *assessment) pendingChangesNote(reason wording.Reason) model.NotEvaluated {
	how := "use --base live to see whether the pool has outdated machines"
	if m.Base.Proves() { // The base is the cluster already.
		how = "look for outdated machines with `kubectl rollout-pin explain -A`"
	}
	return model.NotEvaluated{
		ID: "machines", Because: reason.String() + ", and the base does not show whether earlier changes are pending",
		How: how,
	}
}

// standaloneResumeReason says how the change lets a held rollout continue, by unpausing the pool or its
// Cluster or by leaving the OnDelete strategy. It returns no reason if the change does none of that.
func (m *assessment) standaloneResumeReason(p *pool) wording.Reason {
	if endsPause(poolspec.OwnPause(p.old), poolspec.OwnPause(p.new)) {
		return unpausedReason(p.new)
	}
	if endsOnDelete(poolspec.OwnStrategy(p.old), poolspec.OwnStrategy(p.new)) {
		return onDeleteEndedReason
	}

	oldCluster := m.oldStore.find(model.ClusterKind, p.Namespace, p.Cluster)
	newCluster := m.newStore.find(model.ClusterKind, p.Namespace, p.Cluster)
	if newCluster != nil && endsPause(poolspec.ClusterPause(oldCluster), poolspec.ClusterPause(newCluster)) {
		return unpausedReason(newCluster)
	}
	return wording.Reason{}
}
