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
	// loopingRetries is the retry of a remediation from which it counts as a loop.
	loopingRetries = 2
	// loopingMarks is the same for machines that were marked unhealthy.
	loopingMarks = 3
	// shortestRound is the least time in which a machine is created, and given up.
	shortestRound = 3 * time.Minute
)

// remediationLoop finds a pool that keeps replacing a machine that gets no healthy Node. Every
// replacement looks like a normal boot, but it was created long after the pool began to wait.
func remediationLoop(p *Pool, earlier List) List {
	booting := oldestBooting(p)
	if booting == nil || !p.AllMachines {
		return nil
	}
	if _, unseen := p.UnseenEdit(); unseen || !moves(p, earlier) {
		return nil // no controller is replacing machines for the present spec
	}
	if isHeld(p, earlier) || earlier.Reports(explainsStandstill) {
		return nil // something else explains the long wait
	}

	since, message := signOfLoop(p, booting)
	if message == "" {
		since, message = loopInEvents(p, booting)
	}
	if message == "" {
		return nil
	}

	return List{{
		Step:      JoinNode,
		Object:    booting,
		Condition: tree.Condition{Reason: "RemediationLoop", Message: message, Value: booting.Get("metadata", "creationTimestamp")},
		Causes:    loopCauses(p, booting, earlier),
		Since:     since,
		State:     Late,
		Kind:      Looping,
		Situation: RemediationLoop,
	}}
}

func oldestBooting(p *Pool) *tree.Object {
	var oldest *tree.Object
	for _, m := range p.Machines {
		if !isBooting(m) {
			continue
		}
		if oldest == nil || m.Created.Before(oldest.Created) {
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
	return m.Current && m.NeverHealthy()
}

// signOfLoop says what shows that a machine had predecessors that failed, "" if nothing does.
func signOfLoop(p *Pool, booting *tree.Object) (since time.Time, message string) {
	lacks := "node"
	fail := "join"
	if booting.HasNode() {
		lacks = "healthy node"
		fail = "become healthy"
	}

	if n := remediationRetries(booting); n >= loopingRetries {
		return since, fmt.Sprintf("%s has no %s yet, and is retry %d of a remediation: its predecessors failed their health checks too", booting.Subject(), lacks, n)
	}

	var lastJoined time.Time
	for _, m := range p.Machines {
		if m.Current && !isBooting(m) {
			lastJoined = tree.Latest(lastJoined, m.Created)
		}
	}

	waiting := lacksNodeSince(p, lastJoined.IsZero())
	if waiting.IsZero() || !mayHaveRemediated(p, booting, waiting) {
		return since, ""
	}

	limit := limits.RemediationLoop
	if !lastJoined.IsZero() || p.BareMetal() {
		limit = limits.SlowRemediationLoop
	}
	since = tree.Latest(waiting, lastJoined, lastResumed(p), remediationAllowedSince(p, booting))
	if booting.Created.Sub(since) < p.Clock.Raised(limit.Duration()) {
		return since, ""
	}

	return since, fmt.Sprintf("the pool has waited for a new node for %s, but %s is only %s old: machines that do not %s are probably replaced again and again",
		p.Chains().AgeAndTime(since), booting.Subject(), p.Chains().Age(booting.Created), fail)
}

// loopInEvents counts the predecessors that a health check gave up one after the other, with no
// join between them. It shows a loop long before the times of the machines do.
func loopInEvents(p *Pool, booting *tree.Object) (since time.Time, message string) {
	start := lastResumed(p)
	for _, m := range p.Machines {
		if !isBooting(m) {
			start = tree.Latest(start, m.Created)
		}
	}

	var marks []tree.Event
	for _, event := range p.FormerEvents() {
		precedes := event.LastSeen.After(start) && event.LastSeen.Before(booting.Created.Add(clockSkew))
		if event.Reason != tree.MarkedUnhealthy || !precedes {
			continue
		}

		// Machines that fail together, as in an outage, did not replace each other.
		if !slices.ContainsFunc(marks, func(earlier tree.Event) bool { return sameRound(earlier, event) }) {
			marks = append(marks, event)
		}
	}

	if len(marks) < loopingMarks || !p.late(marks[0].LastSeen, limits.Blocked) {
		return since, ""
	}
	since = marks[0].LastSeen
	return since, fmt.Sprintf("a health check has replaced %d machines in a row in the last %s, and none has joined since (Events %s)",
		len(marks), p.Chains().Age(since), tree.MarkedUnhealthy)
}

func sameRound(earlier, later tree.Event) bool {
	return earlier.Name == later.Name || later.LastSeen.Sub(earlier.LastSeen) < shortestRound
}

// mayHaveRemediated is false if the input shows that no health check has replaced a machine since
// the pool began to wait. A person has then deleted one that was down for long.
func mayHaveRemediated(p *Pool, booting *tree.Object, waiting time.Time) bool {
	if p.Manager == tree.Provider {
		return true // a scaling group has health checks of its own
	}
	if c := p.Workload.Condition("Remediating"); c.False() && c.HasTime() {
		return !c.Changed.Before(waiting)
	}
	return !p.LacksHealthCheck(booting)
}

// remediationAllowedSince is when a health check could first have replaced a machine, zero if that is not known.
func remediationAllowedSince(p *Pool, m *tree.Object) time.Time {
	var first time.Time
	for _, check := range p.HealthChecksOf(m) {
		first = tree.Earliest(first, check.Created)
	}
	return first
}

// loopCauses is what the newest replacement reports, since its predecessors probably failed in the same way.
func loopCauses(p *Pool, booting *tree.Object, earlier List) []chain.Link {
	links := p.Chains().From(booting.Infrastructure, booting.Created)
	if failures := lists.Filter(links, func(l chain.Link) bool { return l.Weight == chain.Failed }); len(failures) > 0 {
		return failures
	}
	if ofGroup := p.Chains().From(p.Infrastructure, booting.Created); len(ofGroup) > 0 {
		return ofGroup
	}

	for _, u := range earlier {
		if u.Object != booting || u.Step > JoinNode {
			continue
		}

		// That an instance waits for its Node is no news.
		u = WithCauses(p, u)
		if booting.HasNode() || chain.Reaches(u.Causes, chain.Waiting) {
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

// lacksNodeSince is the earliest recorded time at which the pool lacked a node, zero when
// there is none. Until its first machine joins, a rollout has lacked one from its start.
func lacksNodeSince(p *Pool, noneJoined bool) time.Time {
	replaces := p.Work == tree.Rollout && p.Strategy == tree.Replace
	fromStart := replaces && noneJoined

	var first time.Time
	for _, o := range p.Owners {
		for _, c := range o.Abnormal() {
			if !c.HasTime() || c.Type == "ReachedIgnitionEndpoint" {
				continue
			}
			datesRollout := fromStart && c.Role() == conditions.Progress
			if datesRollout || showsMissingNode(p, o, c) {
				first = tree.Earliest(first, tree.Latest(c.Changed, o.Created))
			}
		}
	}
	if !fromStart || len(p.Sets) < 2 {
		return first
	}

	// A rollback reuses an older MachineSet, whose age says nothing.
	newest := p.NewestSet()
	if _, reused := newest.Annotation("machinedeployment.clusters.x-k8s.io/revision-history"); newest.Current && !reused {
		first = tree.Earliest(first, newest.Created)
	}
	return first
}

func showsMissingNode(p *Pool, o *tree.Object, c tree.Condition) bool {
	switch c.Role() {
	case conditions.Summary, conditions.Step:
		return true
	case conditions.MachineSummary:
		// A NodePool's summaries are also abnormal while it is scaled to zero.
		ofNodePool := p.IsNodePool() && o == p.Pool
		return !ofNodePool || p.HasAvailableMachines()
	default:
		return c.Type == "Resized"
	}
}

// lastResumed is when something last changed that explains a late machine: an edit, the end of
// a pause or of a failed check, a new MachineSet, or a step of the cluster or its control plane.
func lastResumed(p *Pool) time.Time {
	last := tree.Latest(p.ClusterReady(), p.ControlPlaneSettled())
	for _, o := range p.Owners {
		last = tree.Latest(last, o.Created, o.Edited())

		for _, c := range o.Conditions() {
			if canHoldNewMachines(c) {
				last = tree.Latest(last, c.Changed)
			}
		}
	}
	return last
}

// canHoldNewMachines reports whether no machine may have been created until a condition last changed.
func canHoldNewMachines(c tree.Condition) bool {
	switch c.Role() {
	case conditions.Setting, conditions.Validity, conditions.ClusterValidity:
		return true
	default:
		return c.Type == "MachinesCreated"
	}
}
