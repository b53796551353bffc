package nodepool

import (
	"maps"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// annotationRelease is the release to which the in-place upgrader of OpenShift 4.22 or later has updated a
// Machine. The last node of an upgrade does not get it, so an old value proves nothing once that is complete.
const annotationRelease = annotationPrefix + "release-version"

// inPlaceVersions says which version each machine runs, and whether it is done. It has four sources of evidence:
//
//	source                  used                           shows
//	the MachineSet          once the update is finished    that every machine runs its version
//	annotationRelease       in an upgrade, or its revert   the release to which a machine was updated
//	the kubelet's version   if that annotation is absent   which machines are ahead of the others
//	the upgrader's count    in an upgrade                  how many machines are done, but not which
//
// No Machine shows a change of the configuration alone.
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

	if p.inPlaceWasTakenBack() {
		return p.versionsAfterRevert()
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

// versionsByAnnotation returns the state of each machine according to its annotationRelease, which it gets only when
// the upgrader is done with it. A Machine without a current one is taken to run the last completed release, unless
// something speaks against that.
func (p *Pool) versionsByAnnotation() map[*model.Object]health.InPlaceMachine {
	target, completed := p.Workload.Version, p.Versions.Completed.Value
	oldKubelet := p.kubeletBeforeUpdate()
	newKubelets := lists.FilterMap(p.Machines, func(m *Machine) (string, bool) { return m.kubelet(), m.recordedRelease() == target })

	states := map[*model.Object]health.InPlaceMachine{}
	for _, m := range p.Machines {
		release := m.recordedRelease()
		state := health.InPlaceMachine{UpToDate: new(release == target)}
		switch {
		case release == target, isOlder(completed, release):
			state.Version = release
		case !p.mayRunNewerPayload(m, oldKubelet):
			state.Version = completed
		case m.kubelet() != "" && m.kubelet() != oldKubelet && slices.Contains(newKubelets, m.kubelet()):
			state.Version = target
		}
		states[m.Object] = state
	}
	return states
}

// versionsAfterRevert returns the states of the Machines that an abandoned upgrade has annotated. Any other may have
// been in the middle of its update, which then goes on without a record.
func (p *Pool) versionsAfterRevert() map[*model.Object]health.InPlaceMachine {
	states := map[*model.Object]health.InPlaceMachine{}
	for _, m := range p.Machines {
		if release := m.recordedRelease(); isOlder(p.Workload.Version, release) {
			states[m.Object] = health.InPlaceMachine{UpToDate: new(false), Version: release}
		}
	}
	return states
}

// newerReleaseOfNodes returns a release above the requested one that HyperShift has recorded for some nodes, and
// how many they are. An older release may be a stale record.
func (p *Pool) newerReleaseOfNodes() (release string, nodes int) {
	nodesByRelease := map[string]int{}
	for _, m := range p.Machines {
		nodesByRelease[m.recordedRelease()]++
	}
	if len(p.Machines) == 0 { // The operator sums up the same annotations.
		for _, group := range p.Object.Find("status", "nodesInfo", "nodeVersions").Items() {
			ready, _ := group.Find("readyNodeCount").Int()
			unready, _ := group.Find("unreadyNodeCount").Int()
			nodesByRelease[group.Find("ocpVersion").Text()] += ready + unready
		}
	}

	for _, recorded := range slices.Sorted(maps.Keys(nodesByRelease)) {
		if isOlder(p.Workload.Version, recorded) {
			release, nodes = recorded, nodesByRelease[recorded]
		}
	}
	return release, nodes
}

func (m *Machine) recordedRelease() string {
	release, _ := m.Object.Annotation(annotationRelease)
	return release
}

func (m *Machine) kubelet() string {
	return m.Object.Find("status", "nodeInfo", "kubeletVersion").Text()
}

// kubeletBeforeUpdate returns the kubelet of the machines that are furthest from the update's release, or "".
func (p *Pool) kubeletBeforeUpdate() string {
	isDowngrade := p.Workload != nil && isOlder(p.Workload.Version, p.Versions.Completed.Value)
	furthest := ""
	for _, m := range p.Machines {
		own := m.kubelet()
		if furthest == "" || !isDowngrade && isOlder(own, furthest) || isDowngrade && isOlder(furthest, own) {
			furthest = own
		}
	}
	return furthest
}

// mayRunNewerPayload reports whether a Machine was created during the update, or has left oldKubelet behind. Its
// bootstrap.dataSecretName proves nothing, because Cluster API rewrites that on every Machine.
func (p *Pool) mayRunNewerPayload(m *Machine, oldKubelet string) bool {
	began := p.firstUpdateSinceCompletion()
	isNew := !began.IsZero() && !m.Object.Find("metadata", "creationTimestamp").Time().Before(began)
	return isNew || m.kubelet() != "" && m.kubelet() != oldKubelet
}

// firstUpdateSinceCompletion returns when machines first got another payload than the completed one, or zero. The
// token Secrets also date an update that has failed or was reverted, which the conditions no longer do.
func (p *Pool) firstUpdateSinceCompletion() time.Time {
	first := p.updateReportedAt()
	completed, exists := p.Secret(TokenSecret, p.Hashes.Completed.Value)
	if !exists {
		return first
	}

	for _, s := range p.Secrets {
		if s.isToken() && s.Created.After(completed.Created) && (first.IsZero() || s.Created.Before(first)) {
			first = s.Created
		}
	}
	return first
}

// versionsByKubelet returns the state of each machine according to its kubelet, for releases that do not set
// annotationRelease. It tells the machines apart only if the upgrade changes the kubelet.
func (p *Pool) versionsByKubelet() map[*model.Object]health.InPlaceMachine {
	kubelets := lists.Distinct(lists.Map(p.Machines, (*Machine).kubelet))
	isDowngrade := isOlder(p.Workload.Version, p.Versions.Completed.Value)

	states := map[*model.Object]health.InPlaceMachine{}
	for _, m := range p.Machines {
		own := m.kubelet()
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

// isOlder reports whether version a is older than b. It is false if either is unknown.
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
