package steps

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// stoppedReconcile chooses the time limit for a failed condition at which HyperShift's operator stops
// reconciling a NodePool, such as ValidMachineConfig. The condition's own time can mislead:
//
//	09:00  The first reconcile fails, with a ReconcileError Event.
//	09:59  The Event has been repeated 90 times.
//	10:00  Another retry renews the condition's lastTransitionTime.
//
// The step has then been unmet since 09:00, and is overdue.
func stoppedReconcile(unmet Unmet) observation {
	unmet.explainsPoolStatus = true // the pool's other conditions and its counters only repeat this failure
	if unmet.Condition.AwaitsHostedCluster() {
		unmet.PoolEffect = BlocksWork // once overdue, an idle pool is only Degraded, not Stuck
		unmet.SpecialCase = AwaitsHostedCluster
		return observation{unmet: unmet, limit: after(limits.HostedCluster.Duration())}
	}

	unmet.PoolEffect = ProvesPendingWork // the pool does not count as idle, whatever its counters say
	return observation{unmet: unmet, limit: retriedFailureLimit}
}

// ControlPlaneUpgrade is the upgrade of a HostedCluster to the minor version that a NodePool asks for.
// Each time is zero until the HostedCluster's status records it.
type ControlPlaneUpgrade struct{ Started, Completed time.Time }

// awaitsUpgrade reports whether a fault is only the wait for the control plane. The operator needs a
// moment to notice the end of the upgrade. A refusal that outlasts that moment has another cause.
func awaitsUpgrade(in *Input, f Fault) bool {
	if f.AwaitedUpgrade == nil {
		return false
	}
	completed := f.AwaitedUpgrade.Completed
	return completed.IsZero() || !in.isOverdue(completed, limits.Blocked)
}

func observeAwaitedUpgrade(unmet Unmet, upgrade ControlPlaneUpgrade) observation {
	unmet.SpecialCase = AwaitsControlPlaneUpgrade
	unmet.PoolEffect = ProvesPendingWork
	unmet.explainsPoolStatus = true
	if !upgrade.Started.IsZero() {
		unmet.Since = upgrade.Started
	}
	if unmet.Since.IsZero() || !upgrade.Completed.IsZero() {
		return observation{unmet: unmet, limit: noLimit}
	}
	return observation{unmet: unmet, limit: after(limits.HostedUpgrade.Duration())}
}

// retriedFailureLimit measures from the condition's time, unless the failure is known to be older.
func retriedFailureLimit(in *Input, unmet Unmet) timing {
	byCondition := after(limits.Blocked.Duration())(in, unmet)
	if since, overdue := startOfRetriedFailure(in, unmet.Condition); overdue && since.Before(unmet.Since) {
		return timing{state: Overdue, since: since}
	}
	return byCondition
}

// startOfRetriedFailure returns when the reconciles really began to fail. The operator sets some conditions
// to True and then to False in one reconcile, so their time is always that of the last retry.
func startOfRetriedFailure(in *Input, c tree.Condition) (since time.Time, overdue bool) {
	if in.HasLasted(c, limits.RenewedFault) {
		return time.Time{}, false // the condition is older than any retry, so retries do not reset its time
	}

	// Events give the start directly. Otherwise it is inferred from what the operator has left undone.
	if since = firstRetry(in, c); !since.IsZero() && in.isOverdue(since, limits.ReconcileError) {
		return since, true
	}
	since = noCompleteReconcileSince(in)
	return since, !since.IsZero() && in.isOverdue(since, limits.RenewedFault)
}

const (
	// maxSeparateFailures is how often an Event may repeat and still be separate incidents. A lasting
	// failure repeats more.
	maxSeparateFailures = 5
	// longestBackoff is the longest time between two retries of a controller.
	longestBackoff = 17 * time.Minute
)

// firstRetry returns the start of the Events that repeat a condition's message, or zero.
func firstRetry(in *Input, c tree.Condition) time.Time {
	var first time.Time
	for _, event := range in.Tree.Pool.Warnings {
		switch {
		case event.Count > 0 && event.Count <= maxSeparateFailures:
			// It may have worked in between.
		case c.Changed.Sub(event.LastSeen) > longestBackoff:
			// That failure has ended.
		case c.Message != "" && strings.Contains(conditions.MaskMessage(event.Message), c.Message):
			first = timestamps.Earliest(first, event.FirstSeen)
		}
	}
	return first
}

// noCompleteReconcileSince returns a time after which no reconcile has completed, or zero if nothing shows that.
func noCompleteReconcileSince(in *Input) time.Time {
	var updatingSince, since time.Time
	for _, c := range in.Tree.Pool.Conditions() {
		isUpdating := conditions.TracksRolloutOrScaling(c) && c.True() // such as UpdatingConfig
		if isUpdating {
			updatingSince = timestamps.Latest(updatingSince, c.Changed)
		}

		// A complete reconcile would have written this condition for the current spec.
		if isForOldGeneration(in, c) && slices.Contains(conditions.AlwaysWrittenTypes, c.Type) {
			since = in.Tree.Pool.EditedAt()
		}
	}

	// A complete reconcile would also have created the token Secret of an update.
	payload := in.Tree.Pool.Condition("ValidGeneratedPayload")
	if payload.Reason == "NotFound" && !updatingSince.IsZero() { // The token is missing.
		updatingWithoutTokenSince := timestamps.Latest(updatingSince, payload.Changed)
		since = timestamps.Earliest(since, updatingWithoutTokenSince)
	}
	return since
}
