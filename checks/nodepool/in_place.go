package nodepool

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// annotationRelease is the release to which the in-place upgrader of OpenShift 4.22 or later has updated a
// Machine. The last node of an upgrade does not get it, so an old value proves nothing once that is complete.
const annotationRelease = annotationPrefix + "release-version"

// inPlaceUpdate returns the state of each machine of an InPlace pool, as far as the management cluster shows
// it. The upgrader keeps the full state on the Nodes, which are in the hosted cluster.
func (p *Pool) inPlaceUpdate() health.InPlaceUpdate {
	if p.UpgradeType != "InPlace" {
		return health.InPlaceUpdate{}
	}

	update := health.InPlaceUpdate{Machines: p.inPlaceVersions(), TakenBack: p.inPlaceWasTakenBack()}
	if fault, failed := p.inPlaceFault(); failed {
		update.FailedNode = conditions.InPlaceFailedNode(fault.Quoted.Message)
	}

	rebooting := p.rebootingMachines(update)
	for _, m := range p.Machines {
		state := update.Machines[m.Object]
		state.Rebooting = slices.Contains(rebooting, m)
		if m.Node != "" && m.Node == update.FailedNode {
			state.UpToDate = new(false)
		}
		update.Machines[m.Object] = state
	}
	return update
}

// inPlaceVersions says which version each machine runs, and whether it is done. No Machine shows a change of
// the configuration alone.
func (p *Pool) inPlaceVersions() map[*model.Object]health.InPlaceMachine {
	states := map[*model.Object]health.InPlaceMachine{}
	if p.Workload == nil {
		return states
	}

	if p.inPlaceIsFinished() {
		for _, m := range p.Machines {
			states[m.Object] = health.InPlaceMachine{UpToDate: new(true), Version: p.Workload.Version}
		}
		return states
	}

	completed := p.Versions.Completed
	if p.Rollout.Complete != No || !completed.Set() || completed.Is(p.Workload.Version) {
		return states
	}

	_, counted, isCounted := p.inPlaceProgress()
	states = p.versionsByAnnotation()
	upgraderAnnotates := slices.ContainsFunc(p.Machines, func(m *Machine) bool {
		release, isAnnotated := m.Object.Annotation(annotationRelease)
		return isAnnotated && (release == p.Workload.Version || counted == 0)
	})
	switch {
	case isCounted && counted == 0: // After a second edit, even a node of the new release is outdated again.
		return withAnswers(states, func(bool) *bool { return new(false) })
	case !upgraderAnnotates:
		states = p.versionsByKubelet()
	case !isCounted && conditionShowsUpdate(p, UpdatingConfig) == No: // A node has failed, and only the release changes.
		return states
	}

	// The upgrader's own count decides how far the versions can be believed. For example, a node runs its new
	// kubelet a little before it is done.
	matching := countUpToDate(states)
	return withAnswers(states, func(upToDate bool) *bool {
		confirmed := isCounted && matching <= counted
		if !upToDate {
			confirmed = !isCounted || matching >= counted
		}
		if !confirmed {
			return nil
		}
		return &upToDate
	})
}

// versionsByAnnotation takes a Machine without annotationRelease to run the last completed release, unless it
// was created during this upgrade.
func (p *Pool) versionsByAnnotation() map[*model.Object]health.InPlaceMachine {
	target, completed := p.Workload.Version, p.Versions.Completed.Value
	states := map[*model.Object]health.InPlaceMachine{}
	for _, m := range p.Machines {
		release, isAnnotated := m.Object.Annotation(annotationRelease)
		switch {
		case !isAnnotated && m.Reference != "" && m.Reference == p.Workload.Reference:
			release = target
		case release == "", release != target && isOlder(release, completed):
			release = completed
		}
		states[m.Object] = health.InPlaceMachine{UpToDate: new(release == target), Version: release}
	}
	return states
}

// versionsByKubelet is for older releases. It tells the machines apart only if the upgrade changes the kubelet.
func (p *Pool) versionsByKubelet() map[*model.Object]health.InPlaceMachine {
	kubeletOf := func(m *Machine) string { return m.Object.Find("status", "nodeInfo", "kubeletVersion").Text() }
	kubelets := lists.Distinct(lists.Map(p.Machines, kubeletOf))
	isDowngrade := isOlder(p.Workload.Version, p.Versions.Completed.Value)

	states := map[*model.Object]health.InPlaceMachine{}
	for _, m := range p.Machines {
		own := kubeletOf(m)
		isBehind := slices.ContainsFunc(kubelets, func(other string) bool { return isOlder(own, other) })
		isAhead := slices.ContainsFunc(kubelets, func(other string) bool { return isOlder(other, own) })

		state := health.InPlaceMachine{Version: own}
		switch {
		case isDowngrade && (isBehind || isAhead):
			state.UpToDate = new(!isAhead)
		case isBehind || isAhead:
			state.UpToDate = new(!isBehind)
		}
		states[m.Object] = state
	}
	return states
}

// isOlder is false if either version is unknown.
func isOlder(a, b string) bool {
	x, y := version.ParseOrZero(a), version.ParseOrZero(b)
	return !x.IsZero() && version.Older(x, y, version.IgnoreBuild)
}

func countUpToDate(states map[*model.Object]health.InPlaceMachine) int {
	count := 0
	for _, state := range states {
		if state.UpToDate != nil && *state.UpToDate {
			count++
		}
	}
	return count
}

// withAnswers replaces each known value of UpToDate.
func withAnswers(states map[*model.Object]health.InPlaceMachine, replace func(bool) *bool) map[*model.Object]health.InPlaceMachine {
	replaced := map[*model.Object]health.InPlaceMachine{}
	for m, state := range states {
		if state.UpToDate != nil {
			state.UpToDate = replace(*state.UpToDate)
		}
		replaced[m] = state
	}
	return replaced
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
		if c, _ := p.upToDateCondition(typ); c.True() && (first.IsZero() || c.Changed.Before(first)) {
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
