package steps

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

// stoppedReconcile applies the time limit to a condition at which HyperShift's operator stops
// reconciling a NodePool, such as ValidReleaseImage being False. u is the unmet step for that
// condition.
func stoppedReconcile(p *Pool, u Unmet) Unmet {
	u.explainsPoolStatus = true
	if u.Condition.AwaitsHostedCluster() {
		u.Effect = BlocksWork
		u.Situation = AwaitsHostedCluster
		return u.withLimit(p.Clock, limits.HostedCluster.Duration())
	}

	u.Effect = ImpliesWork
	u = u.withLimit(p.Clock, limits.Blocked.Duration())
	if since, overdue := startOfRetriedFailure(p, u.Condition); overdue && since.Before(u.Since) {
		u.Since = since
		u.State = Overdue
	}
	return u
}

// startOfRetriedFailure returns when the reconciles really began to fail. The operator sets some conditions
// to True and then to False in one reconcile, so their time is always that of the last retry.
func startOfRetriedFailure(p *Pool, c tree.Condition) (since time.Time, overdue bool) {
	if p.HasLasted(c, limits.RenewedFault) {
		return time.Time{}, false // the condition is older than any retry, so retries do not reset its time
	}

	if since = firstRetry(p, c); !since.IsZero() && p.isOverdue(since, limits.ReconcileError) {
		return since, true
	}
	since = noCompleteReconcileSince(p)
	return since, !since.IsZero() && p.isOverdue(since, limits.RenewedFault)
}

const (
	// maxSeparateFailures is how often an Event may repeat and still be separate incidents. A lasting
	// failure repeats more.
	maxSeparateFailures = 5
	// longestBackoff is the longest time between two retries of a controller.
	longestBackoff = 17 * time.Minute
)

// firstRetry returns the start of the Events that repeat a condition's message, or zero.
func firstRetry(p *Pool, c tree.Condition) time.Time {
	var first time.Time
	for _, event := range p.Tree.Pool.Warnings {
		switch {
		case event.Count > 0 && event.Count <= maxSeparateFailures:
			// It may have worked in between.
		case c.Changed.Sub(event.LastSeen) > longestBackoff:
			// That failure has ended.
		case c.Message != "" && strings.Contains(conditions.MaskMessage(event.Message), c.Message):
			first = tree.Earliest(first, event.FirstSeen)
		}
	}
	return first
}

// noCompleteReconcileSince returns a time after which no reconcile has completed, or zero if nothing shows that.
func noCompleteReconcileSince(p *Pool) time.Time {
	var updatingSince, since time.Time
	for _, c := range p.Tree.Pool.Conditions() {
		isUpdating := c.Work() && c.True() // such as UpdatingConfig
		if isUpdating {
			updatingSince = tree.Latest(updatingSince, c.Changed)
		}

		// A complete reconcile would have written this condition for the current spec.
		if isForOldGeneration(p, c) && slices.Contains(conditions.AlwaysWrittenTypes, c.Type) {
			since = p.Tree.Pool.EditedAt()
		}
	}

	// A complete reconcile would also have created the token Secret of an update.
	if payload := p.Tree.Pool.Condition("ValidGeneratedPayload"); payload.Reason == "NotFound" && !updatingSince.IsZero() {
		since = tree.Earliest(since, tree.Latest(updatingSince, payload.Changed))
	}
	return since
}

// incompleteReconcile finds an error of the operator that sets no condition. The conditions show
// where its reconcile ended, and the ReconcileError Event says why.
func incompleteReconcile(p *Pool) List {
	if !p.Tree.IsNodePool() || p.Tree.Paused {
		return nil
	}
	if stopsAtCondition := slices.ContainsFunc(p.Tree.Pool.Conditions(), tree.Condition.EndsPass); stopsAtCondition {
		return nil // stoppedReconcile evaluates that
	}
	message, since := earlyReconcileEnd(p)
	if message == "" {
		return nil
	}

	u := Unmet{Step: OperatorReconcile, Object: p.Tree.Pool, Since: since, Kind: Stalled, Effect: ImpliesWork}
	u.Condition = tree.Condition{Reason: "ReconcileIncomplete", Message: message, Value: p.Tree.Pool.Get("status", "conditions")}
	limit := limits.SilentOperator

	event, hasEvent := p.ChainReader().LatestWarning(p.Tree.Pool, tree.Latest(since, p.ChainReader().EventRetentionStart()))
	switch {
	case hasEvent:
		u.Causes = []chain.Link{event}
		u.Since = tree.Latest(since, event.Since)
		if !p.Tree.DuringClusterStartup(u.Since) {
			limit = limits.ReconcileError
		}
	case since.IsZero(), p.AwaitedControllerAction != nil:
		return List{u} // the caller or the lack of a start time leaves the time limit to stalledWork
	default:
		u.Situation = OperatorReportsNothing
	}

	return List{u.withLimit(p.Clock, limit.Duration())}
}

// earlyReconcileEnd describes where the operator's reconcile ends early, and since when. The message is
// "" if nothing shows an early end.
func earlyReconcileEnd(p *Pool) (message string, since time.Time) {
	pool := p.Tree.Pool
	observed := pool.ObservedGeneration()
	untouched := observed == 0 && len(pool.Conditions()) == 0
	if untouched || observed < pool.Generation() {
		return "", time.Time{} // it has not begun
	}

	// The operator writes its conditions in a fixed order.
	firstAbsent := ""
	for _, typ := range conditions.AlwaysWrittenTypes {
		c := pool.Condition(typ)
		if c.Type == "" {
			firstAbsent = cmp.Or(firstAbsent, typ)
		} else if isForOldGeneration(p, c) {
			return "the HyperShift operator does not finish reconciling the NodePool (condition " + typ + " is out of date)", tree.Latest(pool.EditedAt(), pool.ProgressSeenAt)
		}
	}

	// The caller has found something that the operator should have done by now.
	if p.AwaitedControllerAction != nil && p.AwaitedControllerAction.Step == OperatorReconcile {
		return p.AwaitedControllerAction.Condition.Message, tree.LastActivity(pool, p.Tree.ClusterAPIPool)
	}

	if clusterAPIPoolExists(p) || p.Tree.WantsNoMachines || p.Tree.Availability == tree.Available {
		return "", time.Time{} // the operator got as far as it had to
	}

	machines := pool.Condition("AllMachinesReady")
	switch {
	case machines.Reason == "NotFound":
		return "the HyperShift operator has created no machines", tree.LastActivity(pool)
	case machines.Type == "" && pool.Condition("UpdatingConfig").Type == "":
		return "the HyperShift operator does not finish reconciling the NodePool, and so has not set the condition " + firstAbsent, tree.LastActivity(pool)
	}
	return "", time.Time{}
}

// isForOldGeneration reports whether the operator has yet to write a condition for the current spec.
func isForOldGeneration(p *Pool, c tree.Condition) bool {
	older := c.ObservedGeneration > 0 && c.ObservedGeneration < p.Tree.Pool.Generation()
	return older && !conditions.IsNeverRewritten(c, p.Tree.Pool.Object)
}

func clusterAPIPoolExists(p *Pool) bool {
	if p.Tree.ClusterAPIPool != nil || len(p.Tree.Machines) > 0 {
		return true
	}
	// The operator copies Ready from the MachineDeployment, and records a version when that is complete.
	return p.Tree.Pool.Condition("Ready").Type != "" || p.Tree.Pool.Find("status", "version").Text() != ""
}
