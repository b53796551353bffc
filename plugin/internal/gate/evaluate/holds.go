package evaluate

import (
	"cmp"
	"path"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/upgrade"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/poolplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// poolHolds says what keeps edits from a pool, before and after a change.
type poolHolds struct {
	// after is the widest hold after the change.
	after poolplan.Hold
	// wasHeld is true if earlier edits may not have reached the pool, so that its old manifest may not describe it.
	wasHeld bool
	// resumesScaling is true if a pause ends, but spec.paused still holds the rollout, so that no rule sees the end.
	resumesScaling bool
	// existing is the pool's own object in the base, or nil.
	existing *model.Object
	// progress is nil unless the rules have evaluated the pool's topology.
	progress *topology.Progress
}

// holdReader finds the holds of one management cluster's pools. It is not safe for concurrent use.
type holdReader struct {
	mgmt       management.Cluster
	now        time.Time
	topologies map[model.Reference]upgrade.Judged

	// The pools of a Cluster are asked for in a row, so only the last Cluster is cached.
	lastCluster  model.Reference
	controlPlane topology.Progress
	pools        map[string]topology.Progress
}

func newHoldReader(mgmt management.Cluster, clusters []upgrade.Judged, now time.Time) *holdReader {
	h := &holdReader{mgmt: mgmt, now: now, topologies: map[model.Reference]upgrade.Judged{}}
	for _, c := range clusters {
		h.topologies[c.New.Reference()] = c
	}
	return h
}

func (h *holdReader) of(r *rollout.Rollout) poolHolds {
	var holds poolHolds
	if isWrittenInCluster(r) {
		holds = h.inTopology(r)
	} else {
		holds = h.ofOwnObject(r)
	}

	outcome := h.mgmt.OutcomeOfPool(r)
	if suspension := suspensionOf(outcome); suspension.IsSet() && !holds.after.IsComplete() {
		holds.after = suspension
	}
	holds.wasHeld = holds.wasHeld || outcome != nil && slices.ContainsFunc(outcome.RenderedInBase, func(o target.DeliveredObject) bool { return isSuspended(o.Unit) })
	return holds
}

// before returns an object as it was. The base omits those that the change deletes.
func (h *holdReader) before(ref model.Reference) *model.Object {
	if outcome := h.mgmt.Scope.Outcome(ref); outcome != nil && len(outcome.Old) > 0 {
		return cmp.Or(h.mgmt.Base.Find(ref), outcome.Old[0])
	}
	return h.mgmt.Base.Find(ref)
}

func (h *holdReader) ofOwnObject(r *rollout.Rollout) poolHolds {
	ref, clusterRef := verdict.DefinitionOf(r), verdict.ClusterOf(r)
	old := h.before(ref)
	pauseBefore := h.widestPause(old, h.before(clusterRef))
	holds := poolHolds{existing: old, wasHeld: pauseBefore.Active()}

	pause := h.widestPause(cmp.Or(h.mgmt.Latest(ref), old), h.mgmt.Latest(clusterRef))
	holds.after = holdOfPause(pause)
	holds.resumesScaling = pauseBefore.Active() && !pauseBefore.StopsOnlyRollouts() && pause.StopsOnlyRollouts()
	switch {
	case isRemoved(r) && !h.stopsDeletion(r, pause):
		holds.after = poolplan.Hold{}
	case pause.StopsOnlyRollouts() && (old == nil || pauseBefore.StopsOnlyRollouts() && hasNeverHadMachines(old)):
		holds.after.Condition = "" // Such a pool gets no first MachineSet, so it does not scale either.
	case pause.Active() && !pauseBefore.Active() && h.mayArriveAfterEdit(pause, r):
		holds.after.Condition = poolplan.Possibly
	}
	return holds
}

// mayArriveAfterEdit reports whether the pool may get its edit before a pause that begins with the same change.
func (h *holdReader) mayArriveAfterEdit(pause poolspec.Pause, r *rollout.Rollout) bool {
	if pause.Object.GroupKind() == manifest.HostedCluster { // HyperShift must first copy that pause to the pool.
		return true
	}
	paused, pool := h.mgmt.Scope.Outcome(pause.Object.Reference()), h.mgmt.OutcomeOfPool(r)
	if paused == nil || pool == nil || len(paused.RenderedInHead) == 0 || len(pool.RenderedInHead) == 0 {
		return false
	}
	return mayArriveLater(paused.RenderedInHead[0], pool.RenderedInHead[0])
}

// widestPause prefers a pause that also stops scaling. Either object may be nil.
func (h *holdReader) widestPause(pool, cluster *model.Object) poolspec.Pause {
	pause := poolspec.PauseOf(pool, cluster, h.now)
	switch {
	case pause.StopsOnlyRollouts() && poolspec.ClusterPause(cluster).Active():
		return poolspec.ClusterPause(cluster)
	case !pause.Active() && pool != nil && pool.Kind == model.NodePoolKind.Kind && cluster != nil: // HyperShift copies that pause to the pools.
		return poolspec.PausedUntil(cluster, h.now)
	}
	return pause
}

// stopsDeletion reports whether a removed pool keeps its machines during a pause. HyperShift deletes a paused NodePool.
// Argo CD deletes in the foreground, so that Kubernetes itself removes the MachineSets of a paused pool.
func (h *holdReader) stopsDeletion(r *rollout.Rollout, pause poolspec.Pause) bool {
	if !pause.Active() || pause.StopsOnlyRollouts() || r.Kind == model.NodePoolKind.Kind {
		return false
	}
	outcome := h.mgmt.OutcomeOfPool(r)
	if outcome == nil {
		return true
	}
	isByArgoCD := slices.ContainsFunc(outcome.RenderedInBase, func(o target.DeliveredObject) bool { return apply.ByArgoCD(o.Unit) })
	return !outcome.DeletedWithContainer() && (pause.Object.Kind == model.ClusterKind.Kind || !isByArgoCD)
}

func hasNeverHadMachines(pool *model.Object) bool {
	machines := poolspec.RunningOf(pool, nil).Machines
	return machines != nil && *machines == 0 && !poolspec.SizeOf(pool).ScaledToZero()
}

func (h *holdReader) inTopology(r *rollout.Rollout) poolHolds {
	ref := verdict.ClusterOf(r)
	wasClusterPaused := poolspec.TopologyPause(h.before(ref)).Active()
	holds := poolHolds{after: holdOfPause(poolspec.TopologyPause(h.mgmt.Latest(ref))), wasHeld: wasClusterPaused}
	progress, isKnown := h.progressOf(r)
	if !isKnown {
		return holds
	}
	holds.progress, holds.existing = &progress, progress.Object
	ownPause := poolspec.OwnPause(progress.Object)
	holds.wasHeld = holds.wasHeld || progress.WasPaused || ownPause.Active() || progress.Behind != topology.Not

	wait := holdOfWait(progress.Wait)
	switch {
	case holds.after.IsSet():
		holds.after.KeepsVersion = wait.KeepsVersion
	case wait.IsComplete():
		holds.after = wait
	case progress.Paused:
		holds.after = poolplan.Hold{Why: "the " + r.Kind + " is paused", KeepsVersion: wait.KeepsVersion}
		if isRemoved(r) && progress.Object == nil && (progress.Behind != topology.Not || wasClusterPaused) {
			holds.after.Condition = poolplan.Possibly // The annotation may never have reached the pool.
		}
	case wait.IsSet():
		holds.after = wait
	case ownPause.StopsOnlyRollouts() && !isRemoved(r):
		holds.after = holdOfPause(ownPause)
	}
	return holds
}

func (h *holdReader) progressOf(r *rollout.Rollout) (_ topology.Progress, isKnown bool) {
	ref := verdict.ClusterOf(r)
	judged, isJudged := h.topologies[ref]
	if !isJudged {
		return topology.Progress{}, false
	}
	if h.pools == nil || h.lastCluster != ref {
		h.lastCluster = ref
		h.controlPlane, h.pools = judged.Progress()
	}
	if r.Pool == "" {
		return h.controlPlane, true
	}
	progress, isKnown := h.pools[r.Kind+"/"+r.Pool]
	return progress, isKnown
}

func holdOfWait(wait topology.Wait) poolplan.Hold {
	var hold poolplan.Hold
	if wait.Certainty == topology.Possibly {
		hold.Condition = poolplan.Possibly
	}
	switch wait.For {
	case topology.NoObstacle:
	case topology.Pin:
		hold.Why, hold.KeepsVersion, hold.OnlyVersion = "the pool is pinned", true, true
		if wait.Certainty == topology.Possibly {
			hold.Why += ", but Cluster API may ignore the pin"
		}
	case topology.Deferral:
		hold.Why, hold.KeepsVersion = "the annotation "+path.Base(wait.Name)+" holds back its upgrade", true
		if wait.Certainty == topology.Possibly {
			hold.Condition = poolplan.IfBehind
		}
	case topology.OtherPool:
		hold.Why = "it waits for the upgrade of " + wait.Name
	case topology.PausedControlPlane:
		hold.Why = "it waits for the upgrade of the paused control plane"
	case topology.UpgradeHook:
		hold.Why = "with the feature gate RuntimeSDK, an annotation of the Cluster holds back the upgrade"
	}
	if wait.AfterSomeSteps {
		hold.Condition = poolplan.LaterSteps
	}
	return hold
}

func holdOfPause(pause poolspec.Pause) poolplan.Hold {
	if !pause.Active() {
		return poolplan.Hold{}
	}
	hold := poolplan.Hold{Why: "the " + pause.Object.Kind + " is paused"}
	if !pause.Until.IsZero() {
		hold.Why += " until " + pause.Until.UTC().Format(time.RFC3339)
	}
	if pause.StopsOnlyRollouts() {
		hold.Condition = poolplan.RolloutOnly
	}
	return hold
}

// suspensionOf says which Flux object does not apply an edit. outcome may be nil. A suspension that begins with the
// same commit does not count, because Flux may apply the edit first.
func suspensionOf(outcome *apply.Outcome) poolplan.Hold {
	if outcome == nil || !outcome.Changes() || len(outcome.RenderedInHead) != 1 {
		return poolplan.Hold{}
	}
	if u := outcome.RenderedInHead[0].Unit; isSuspended(u) && isSuspended(u.OtherSide) {
		return poolplan.Hold{Why: "the " + u.Kind + " is suspended"}
	}
	return poolplan.Hold{}
}

func isSuspended(u *target.Unit) bool { return u != nil && u.Definition != nil && apply.SetsSuspend(u) }

// isRemoved tells the deletion of a pool from that of some of its machines.
func isRemoved(r *rollout.Rollout) bool {
	return r.How == rollout.Deleted && !r.DropsReplicas() && r.GatedScaleDown == nil
}
