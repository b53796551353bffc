package steps

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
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

// remediationLoop returns an unmet step if a MachineHealthCheck keeps replacing a machine that gets no
// healthy Node. No single Machine lives long enough to be overdue, so the pool would never be Stuck:
//
//	07:00  The pool's condition Available becomes False.
//	10:25  Its only Machine is created, and looks like any booting machine.
//
// Other Machines have probably come and gone in between.
func remediationLoop(in *Input, earlier UnmetList) []observation {
	booting := oldestBooting(in)
	if booting == nil || !in.Tree.InputHasAllMachines {
		return nil
	}
	if _, unseen := in.UnobservedEdit(); unseen || !isChangingOrUnavailable(in, earlier) {
		return nil // no controller is replacing machines for the present spec
	}
	explainsWait := func(unmet Unmet) bool { return explainsStandstill(unmet) && !isSlowInstance(in, unmet) }
	if waitsByDesign(in, earlier) || earlier.AnyOverdueOrBlocking(explainsWait) {
		return nil // something else explains the long wait
	}

	loop, found := findLoop(in, booting)
	if !found {
		return nil
	}

	// The predecessors probably failed where the present machine waits now.
	own := presentStep(in, booting, earlier)
	unmet := Unmet{
		Step:        own.Step,
		Object:      booting,
		Condition:   tree.Condition{Reason: "RemediationLoop", Message: loop.message, Value: booting.Get("metadata", "creationTimestamp")},
		Causes:      loopCauses(in, own),
		Since:       loop.since,
		ReportAs:    Looping,
		SpecialCase: own.SpecialCase,
	}
	// The advice for a loop is about the boot, or about an error that each replacement repeats.
	failsToBoot := own.Step == JoinNode && own.SpecialCase != NodeLacksProviderID && own.SpecialCase != NodeHasOtherProviderID
	if failsToBoot || chain.RootCauseIsAtLeast(unmet.Causes, chain.ReportsError) {
		unmet.SpecialCase = RemediationLoop
	}
	return []observation{{unmet: unmet, limit: alreadyOverdue}}
}

// isSlowInstance reports whether a Machine waits for its instance without an error, and a health check has yet
// to delete it. With a startup timeout of 30 minutes, each Machine of a loop is overdue for its last 15.
// A Machine that has outlived the timeout shows that nothing replaces it.
func isSlowInstance(in *Input, unmet Unmet) bool {
	m := unmet.Object
	if unmet.Step != CreateInstance || !m.IsMachine() || m.HasJoined() || unmet.RootCause().Significance == chain.ReportsError {
		return false
	}

	check, timeout := in.Tree.StartupTimeout(m)
	return check != nil && !in.Clock.Timer.Reached(m.CreatedAt.Add(timeout+clockSkew))
}

// findLoop returns the first of three signs of a loop that the input has.
func findLoop(in *Input, booting *tree.Object) (loopEvidence, bool) {
	if loop, found := loopInRetryCount(booting); found {
		return loop, true
	}
	if loop, found := loopInMachineAges(in, booting); found {
		return loop, true
	}
	return loopInEvents(in, booting)
}

func oldestBooting(in *Input) *tree.Object {
	var oldest *tree.Object
	for _, m := range in.Tree.Machines {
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
	if m.LacksNode() {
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

// loopInEvents detects a loop from machines that were marked unhealthy one after the other, with no
// join between them. That shows long before the machines' ages do.
func loopInEvents(in *Input, booting *tree.Object) (loopEvidence, bool) {
	// Events count only after the last edit or pause, and after the last machine that joined.
	start := lastResumedAt(in)
	for _, m := range in.Tree.Machines {
		if !isBooting(m) {
			start = timestamps.Latest(start, m.CreatedAt)
		}
	}

	var unhealthyEvents []tree.Event
	for _, event := range in.Tree.EventsOfFormerMachines() {
		precedes := event.LastSeen.After(start) && event.LastSeen.Before(booting.CreatedAt.Add(clockSkew))
		if event.Reason != tree.MarkedUnhealthy || !precedes {
			continue
		}

		// Machines that fail together, as in an outage, did not replace each other.
		if !slices.ContainsFunc(unhealthyEvents, func(earlier tree.Event) bool { return sameReplacementCycle(earlier, event) }) {
			unhealthyEvents = append(unhealthyEvents, event)
		}
	}

	if len(unhealthyEvents) < minUnhealthyEventsForLoop {
		return loopEvidence{}, false
	}
	since := unhealthyEvents[0].LastSeen
	if !in.isOverdue(since, limits.Blocked) {
		return loopEvidence{}, false
	}
	message := fmt.Sprintf("a health check has replaced %d machines in a row in the last %s, and none has joined since (Events %s)",
		len(unhealthyEvents), in.ChainReader().Age(since), tree.MarkedUnhealthy)
	return loopEvidence{message: message, since: since}, true
}

// sameReplacementCycle reports whether two Events are about the same machine, or are too close for one to be a replacement.
func sameReplacementCycle(earlier, later tree.Event) bool {
	return earlier.Name == later.Name || later.LastSeen.Sub(earlier.LastSeen) < shortestReplacementCycle
}

// presentStep returns the step of its creation at which a booting machine waits, with its causes.
func presentStep(in *Input, booting *tree.Object, earlier UnmetList) Unmet {
	for _, unmet := range earlier {
		if unmet.Object == booting && IsCreation(unmet.Step) {
			return WithCauses(in, unmet)
		}
	}
	return Unmet{Step: JoinNode, Object: booting}
}

// loopCauses prefers an error of the booting machine's infrastructure, then what the pool's infrastructure
// reports, and then the cause of the machine's own step.
func loopCauses(in *Input, own Unmet) []chain.Link {
	booting := own.Object
	links := in.ChainReader().CauseChainOf(booting.Infrastructure, booting.CreatedAt)
	if failures := lists.Filter(links, func(l chain.Link) bool { return l.Significance == chain.ReportsError }); len(failures) > 0 {
		return failures
	}
	if ofScalingGroup := in.ChainReader().CauseChainOf(in.Tree.Infrastructure, booting.CreatedAt); len(ofScalingGroup) > 0 {
		return ofScalingGroup
	}

	// That the Node is missing explains nothing, but any other condition of the Machine may.
	if len(own.Causes) == 0 && own.HasRealCondition() && (booting.HasNode() || own.Step != JoinNode) {
		return []chain.Link{own.RootCause()}
	}
	return own.Causes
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
