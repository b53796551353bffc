package steps

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

const (
	// minRetriesForLoop is the retry count from which a remediation counts as a loop.
	minRetriesForLoop = 2
	// minUnhealthyEventsForLoop is the same for machines that were marked unhealthy in a row.
	minUnhealthyEventsForLoop = 3
	// shortestReplacementCycle is the least time in which a machine is created and then marked unhealthy.
	shortestReplacementCycle = 3 * time.Minute
)

// loopEvidence is what shows that machines are replaced again and again.
type loopEvidence struct {
	message string
	// since is when the loop began. It is zero for a retry count, which has no time.
	since time.Time
}

// remediationLoop returns an unmet step if a pool keeps replacing a machine that gets no healthy Node.
// Every replacement looks like a normal boot, but was created long after the pool began to wait.
// earlier is the steps found so far.
func remediationLoop(p *Pool, earlier List) List {
	booting := oldestBooting(p)
	if booting == nil || !p.Tree.HasAllMachines {
		return nil
	}
	if _, unseen := p.UnseenEdit(); unseen || !isUnsettled(p, earlier) {
		return nil // no controller is replacing machines for the present spec
	}
	if waitsByDesign(p, earlier) || earlier.AnyReported(explainsStandstill) {
		return nil // something else explains the long wait
	}

	loop, found := findLoop(p, booting)
	if !found {
		return nil
	}

	return List{{
		Step:      JoinNode,
		Object:    booting,
		Condition: tree.Condition{Reason: "RemediationLoop", Message: loop.message, Value: booting.Get("metadata", "creationTimestamp")},
		Causes:    loopCauses(p, booting, earlier),
		Since:     loop.since,
		State:     Overdue,
		Kind:      Looping,
		Situation: RemediationLoop,
	}}
}

// findLoop returns the first of three signs of a loop that the input has.
func findLoop(p *Pool, booting *tree.Object) (loopEvidence, bool) {
	if loop, found := loopInRetryCount(booting); found {
		return loop, true
	}
	if loop, found := loopInMachineAges(p, booting); found {
		return loop, true
	}
	return loopInEvents(p, booting)
}

func oldestBooting(p *Pool) *tree.Object {
	var oldest *tree.Object
	for _, m := range p.Tree.Machines {
		if !isBooting(m) {
			continue
		}
		if oldest == nil || m.CreatedAt.Before(oldest.CreatedAt) {
			oldest = m
		}
	}
	return oldest
}

// isBooting reports whether a machine has no Node, or is new and has one that was never healthy.
func isBooting(m *tree.Object) bool {
	if !m.HasNode() {
		return true
	}
	return m.UpToDate && m.NeverHealthy()
}

// loopInRetryCount detects a loop from the count that a control plane keeps on each replacement.
func loopInRetryCount(booting *tree.Object) (loopEvidence, bool) {
	retries := remediationRetries(booting)
	if retries < minRetriesForLoop {
		return loopEvidence{}, false
	}

	missing := "node"
	if booting.HasNode() {
		missing = "healthy node"
	}
	message := fmt.Sprintf("%s has no %s yet, and is retry %d of a remediation: its predecessors failed their health checks too", booting.Subject(), missing, retries)
	return loopEvidence{message: message}, true
}

// loopInMachineAges detects a loop from a machine that is much younger than the pool's wait for a Node.
// Other machines were probably created and deleted in between.
func loopInMachineAges(p *Pool, booting *tree.Object) (loopEvidence, bool) {
	var newestJoinedCreatedAt time.Time
	for _, m := range p.Tree.Machines {
		if m.UpToDate && !isBooting(m) {
			newestJoinedCreatedAt = tree.Latest(newestJoinedCreatedAt, m.CreatedAt)
		}
	}

	waitingSince := lacksNodeSince(p, newestJoinedCreatedAt.IsZero())
	if waitingSince.IsZero() || !mayHaveRemediated(p, booting, waitingSince) {
		return loopEvidence{}, false
	}

	// The gap between two machines is longer if it includes a drain, or imaging a host.
	limit := limits.RemediationLoop
	if !newestJoinedCreatedAt.IsZero() || p.Tree.IsBareMetal() {
		limit = limits.SlowRemediationLoop
	}
	since := tree.Latest(waitingSince, newestJoinedCreatedAt, lastResumedAt(p), remediationAllowedSince(p, booting))
	if booting.CreatedAt.Sub(since) < p.Clock.EffectiveLimit(limit.Duration()) {
		return loopEvidence{}, false
	}

	goal := "join"
	if booting.HasNode() {
		goal = "become healthy"
	}
	message := fmt.Sprintf("the pool has waited for a new node for %s, but %s is only %s old: machines that do not %s are probably replaced again and again",
		p.ChainReader().AgeAndTime(since), booting.Subject(), p.ChainReader().Age(booting.CreatedAt), goal)
	return loopEvidence{message: message, since: since}, true
}

// loopInEvents detects a loop from machines that were marked unhealthy one after the other, with no
// join between them. That shows long before the machines' ages do.
func loopInEvents(p *Pool, booting *tree.Object) (loopEvidence, bool) {
	start := lastResumedAt(p)
	for _, m := range p.Tree.Machines {
		if !isBooting(m) {
			start = tree.Latest(start, m.CreatedAt)
		}
	}

	var unhealthyEvents []tree.Event
	for _, event := range p.Tree.EventsOfFormerMachines() {
		precedes := event.LastSeen.After(start) && event.LastSeen.Before(booting.CreatedAt.Add(clockSkew))
		if event.Reason != tree.MarkedUnhealthy || !precedes {
			continue
		}

		// Machines that fail together, as in an outage, did not replace each other.
		if !slices.ContainsFunc(unhealthyEvents, func(earlier tree.Event) bool { return sameReplacementCycle(earlier, event) }) {
			unhealthyEvents = append(unhealthyEvents, event)
		}
	}

	if len(unhealthyEvents) < minUnhealthyEventsForLoop || !p.isOverdue(unhealthyEvents[0].LastSeen, limits.Blocked) {
		return loopEvidence{}, false
	}
	since := unhealthyEvents[0].LastSeen
	message := fmt.Sprintf("a health check has replaced %d machines in a row in the last %s, and none has joined since (Events %s)",
		len(unhealthyEvents), p.ChainReader().Age(since), tree.MarkedUnhealthy)
	return loopEvidence{message: message, since: since}, true
}

// sameReplacementCycle reports whether two Events are about the same machine, or are too close for one to be a replacement.
func sameReplacementCycle(earlier, later tree.Event) bool {
	return earlier.Name == later.Name || later.LastSeen.Sub(earlier.LastSeen) < shortestReplacementCycle
}

// mayHaveRemediated is false if the input shows that no health check has replaced a machine since the
// pool began to wait. The young machine then replaces one that a person deleted.
func mayHaveRemediated(p *Pool, booting *tree.Object, waitingSince time.Time) bool {
	if p.Tree.Manager == tree.Provider {
		return true // a scaling group has health checks of its own
	}
	if c := p.Tree.ClusterAPIPool.Condition("Remediating"); c.False() && c.HasTime() {
		return !c.Changed.Before(waitingSince)
	}
	return !p.Tree.LacksHealthCheck(booting)
}

// remediationAllowedSince is when a health check could first have replaced a machine, zero if that is not known.
func remediationAllowedSince(p *Pool, m *tree.Object) time.Time {
	var first time.Time
	for _, check := range p.Tree.HealthChecksOf(m) {
		first = tree.Earliest(first, check.CreatedAt)
	}
	return first
}

// loopCauses returns what the booting machine reports, as its predecessors probably failed the same way.
func loopCauses(p *Pool, booting *tree.Object, earlier List) []chain.Link {
	links := p.ChainReader().ChainOf(booting.Infrastructure, booting.CreatedAt)
	if failures := lists.Filter(links, func(l chain.Link) bool { return l.Significance == chain.ReportsError }); len(failures) > 0 {
		return failures
	}
	if ofScalingGroup := p.ChainReader().ChainOf(p.Tree.Infrastructure, booting.CreatedAt); len(ofScalingGroup) > 0 {
		return ofScalingGroup
	}

	for _, u := range earlier {
		if u.Object != booting || u.Step > JoinNode {
			continue
		}

		// A mere wait for the Node explains nothing.
		u = WithCauses(p, u)
		if booting.HasNode() || chain.CauseIsAtLeast(u.Causes, chain.ReportsWait) {
			return []chain.Link{u.Cause()}
		}
	}
	return nil
}

// remediationRetries reads the count that control planes keep on a replacement.
func remediationRetries(m *tree.Object) int {
	text, _ := m.Annotation("controlplane.cluster.x-k8s.io/remediation-for")
	var data struct {
		RetryCount int `json:"retryCount"`
	}
	if json.Unmarshal([]byte(text), &data) != nil {
		return 0
	}
	return data.RetryCount
}

// lacksNodeSince returns the earliest recorded time at which the pool lacked a Node, or zero. If no new
// machine has joined (noneJoined), a rollout has lacked a Node from its start.
func lacksNodeSince(p *Pool, noneJoined bool) time.Time {
	replaces := p.Tree.Work == tree.Rollout && p.Tree.Strategy == tree.Replace
	lacksNodeFromStart := replaces && noneJoined

	var first time.Time
	for _, o := range p.Tree.PoolLevelObjects {
		for _, c := range o.AbnormalConditions() {
			if !c.HasTime() || c.Type == "ReachedIgnitionEndpoint" {
				continue
			}
			showsRolloutStart := lacksNodeFromStart && c.Role() == conditions.Progress
			if showsRolloutStart || showsMissingNode(p, o, c) {
				first = tree.Earliest(first, tree.Latest(c.Changed, o.CreatedAt))
			}
		}
	}
	if !lacksNodeFromStart || len(p.Tree.Sets) < 2 {
		return first
	}

	// A rollback reuses an older MachineSet, whose age says nothing.
	newest := p.Tree.NewestSet()
	if _, reused := newest.Annotation("machinedeployment.clusters.x-k8s.io/revision-history"); newest.UpToDate && !reused {
		first = tree.Earliest(first, newest.CreatedAt)
	}
	return first
}

// showsMissingNode reports whether an abnormal pool-level condition means that the pool lacks a Node.
func showsMissingNode(p *Pool, o *tree.Object, c tree.Condition) bool {
	switch c.Role() {
	case conditions.Summary, conditions.Step:
		return true
	case conditions.MachineSummary:
		// A NodePool's summaries are also abnormal while it is scaled to zero.
		ofNodePool := p.Tree.IsNodePool() && o == p.Tree.Pool
		return !ofNodePool || p.Tree.HasAvailableMachines()
	default:
		return c.Type == "Resized"
	}
}

// lastResumedAt returns the last event that explains a young machine without a loop: an edit, the end
// of a pause or of a failed check, a new MachineSet, or a step of the cluster or its control plane.
func lastResumedAt(p *Pool) time.Time {
	last := tree.Latest(p.Tree.ClusterReadyAt(), p.Tree.ControlPlaneStableAt())
	for _, o := range p.Tree.PoolLevelObjects {
		last = tree.Latest(last, o.CreatedAt, o.EditedAt())

		for _, c := range o.Conditions() {
			if canBlockNewMachines(c) {
				last = tree.Latest(last, c.Changed)
			}
		}
	}
	return last
}

// canBlockNewMachines reports whether the condition, such as Paused or ValidReleaseImage, can keep
// machines from starting.
func canBlockNewMachines(c tree.Condition) bool {
	switch c.Role() {
	case conditions.Setting, conditions.Validity, conditions.ClusterValidity:
		return true
	default:
		return c.Type == "MachinesCreated"
	}
}
