package nodepool

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// inPlaceUpdate returns the state of each machine of an InPlace pool, as far as the management cluster shows
// it. The upgrader keeps the full state on the Nodes, which are in the hosted cluster.
func (p *Pool) inPlaceUpdate() health.InPlaceUpdate {
	if p.UpgradeType != "InPlace" {
		return health.InPlaceUpdate{}
	}

	update := health.InPlaceUpdate{Machines: p.inPlaceVersions(), TakenBack: p.abandonedUpdate()}
	if p.Workload != nil && (p.Rollout.Complete == No || update.TakenBack != nil) {
		update.Target.Hash, _ = p.Workload.Object.Annotation(AnnotationInPlaceTarget)
		update.Target.Version = p.Workload.Version
		update.Completed.Hash, _ = p.Workload.Object.Annotation(AnnotationCompleted)
		update.Completed.Version = p.Versions.Completed.Value
	}
	if fault, failed := p.inPlaceFault(); failed {
		update.FailedNode = conditions.InPlaceFailedNode(fault.Quoted.Message)
	}

	rebooting, oldKubelet := p.rebootingMachines(update), p.kubeletBeforeUpdate()
	for _, m := range p.Machines {
		state := update.Machines[m.Object]
		state.Rebooting = slices.Contains(rebooting, m)
		state.MayHaveBootedNewer = p.mayRunNewerPayload(m, oldKubelet)
		if m.Node != "" && m.Node == update.FailedNode {
			state.UpToDate = new(false)
		}
		update.Machines[m.Object] = state
	}
	return update
}

// rebootingMachines returns the machines whose Node is down for its update. That is assumed only of Nodes that
// went down during the upgrade and are not done, and only if no more are down than the upgrader takes at a time.
func (p *Pool) rebootingMachines(update health.InPlaceUpdate) []*Machine {
	if p.pendingWork() != health.Rollout || p.Rollout.Complete == Yes {
		return nil
	}

	nodeHealth := func(m *Machine) health.Condition { return conditions.Of(m.Object).Get("NodeHealthy") }
	down := lists.Filter(p.Machines, func(m *Machine) bool { return m.Node != "" && !m.Deleting && conditions.IsAbnormal(nodeHealth(m)) })
	if len(down) > max(1, poolspec.OwnStrategy(p.Object).Unavailable(len(p.Machines))) {
		return nil
	}

	began := p.updateReportedAt()
	return lists.Filter(down, func(m *Machine) bool {
		done := update.Machines[m.Object].UpToDate
		return (done == nil || !*done) && m.Node != update.FailedNode && !nodeHealth(m).Changed.Before(began)
	})
}

// updateReportedAt returns since when the NodePool's conditions report an update, or zero.
func (p *Pool) updateReportedAt() time.Time {
	var first time.Time
	for _, typ := range []string{UpdatingVersion, UpdatingConfig} {
		if c, _ := p.Current(typ); c.True() && (first.IsZero() || c.Changed.Before(first)) {
			first = c.Changed
		}
	}
	return first
}

// inPlaceIsFinished reports whether every node has what the NodePool asks for. A MachineSet also looks complete
// just before the operator gives it a new target.
func (p *Pool) inPlaceIsFinished() bool {
	if p.Workload == nil || p.Rollout.Complete != Yes || p.inPlaceWasTakenBack() {
		return false
	}
	return p.pendingWork() != health.Rollout || p.awaitsCompletionRecord()
}

// inPlaceWasTakenBack reports whether the pool returned to its last completed payload in the middle of an update.
// The upgrader then does nothing more: it restores no node, and leaves the message that a completion would remove.
func (p *Pool) inPlaceWasTakenBack() bool {
	if p.Workload == nil || p.Rollout.Complete != Yes {
		return false
	}
	progress, _ := p.Workload.Object.Annotation(AnnotationInPlaceProgress)
	failure, _ := p.Workload.Object.Annotation(AnnotationInPlaceFailed)
	target, _ := p.Workload.Object.Annotation(AnnotationInPlaceTarget)
	return target != "" && (progress != "" || failure != "")
}

// abandonedUpdate describes the update that was taken back, or returns nil.
func (p *Pool) abandonedUpdate() *health.AbandonedUpdate {
	if !p.inPlaceWasTakenBack() {
		return nil
	}

	abandoned := &health.AbandonedUpdate{}
	abandoned.Release, abandoned.NodesOnRelease = p.newerReleaseOfNodes()

	failure, _ := p.Workload.Object.Annotation(AnnotationInPlaceFailed)
	node := conditions.InPlaceFailedNode(failure)
	isGone := p.hasAllMachines() && !slices.ContainsFunc(p.Machines, func(m *Machine) bool { return m.Node == node })
	if node != "" && !isGone {
		abandoned.FailedNode, abandoned.Failure = node, failure
	}
	return abandoned
}

// inPlaceCounts adds what the MachineSet of an InPlace pool does not count. The upgrader's own count is gone
// while a node has failed, and after the upgrade.
func (p *Pool) inPlaceCounts(machines *int, update health.InPlaceUpdate) (total, upToDate *int) {
	if p.inPlaceIsFinished() {
		return machines, machines
	}
	if nodes, updated, found := p.inPlaceProgress(); found {
		return cmp.Or(machines, &nodes), &updated
	}

	anyUnknown := slices.ContainsFunc(p.Machines, func(m *Machine) bool { return update.Machines[m.Object].UpToDate == nil })
	if anyUnknown || !p.hasAllMachines() {
		return machines, nil
	}
	return machines, new(countUpToDate(update.Machines))
}

// inPlaceProgress returns the node counts of an in-place upgrade, from the upgrader's annotation or
// from its copy in the pool's conditions.
func (p *Pool) inPlaceProgress() (total, updated int, found bool) {
	if p.UpgradeType != "InPlace" || p.pendingWork() != health.Rollout {
		return 0, 0, false
	}

	var messages []string
	var target string
	if p.Workload != nil {
		message, _ := p.Workload.Object.Annotation(AnnotationInPlaceProgress)
		messages = append(messages, message)
		target, _ = p.Workload.Object.Annotation(AnnotationInPlaceTarget)
	}
	for _, typ := range []string{UpdatingVersion, UpdatingConfig} {
		if c, _ := p.Conditions.Get(typ); c.True() {
			messages = append(messages, c.Message)
		}
	}

	for _, message := range messages {
		if total, updated, found = conditions.InPlaceProgress(message); !found {
			continue
		}
		// After a second edit, the upgrader counts again only when the new payload is ready.
		if counted := conditions.InPlaceTarget(message); target != "" && counted != "" && counted != target {
			updated = 0
		}
		return total, updated, true
	}
	return 0, 0, false
}
