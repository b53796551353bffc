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

// stoppedReconcile judges a condition at which HyperShift's reconcile of a NodePool ends.
func stoppedReconcile(p *Pool, u Unmet) Unmet {
	limit := limits.Blocked
	u.Effect = ProvesWork
	u.explainsSummaries = true

	if u.Condition.AwaitsHostedCluster() {
		limit = limits.HostedCluster
		u.Effect = HoldsWork
		u.Situation = AwaitsHostedCluster
	}

	u.State = lateOr(p.late(u.Since, limit), InTime)
	if u.Situation == AwaitsHostedCluster {
		return u
	}

	if since, late := renewedStop(p, u.Condition); late && since.Before(u.Since) {
		u.Since = since
		u.State = Late
	}
	return u
}

// renewedStop dates a stop without its condition. The operator sets some conditions to True and
// then to False in one reconcile, so their time is always that of the last retry.
func renewedStop(p *Pool, c tree.Condition) (since time.Time, late bool) {
	if p.Lasts(c, limits.RenewedFault) {
		return time.Time{}, false // the operator retries sooner than that, so the time is not renewed
	}

	if since = firstRetry(p, c); !since.IsZero() && p.late(since, limits.ReconcileError) {
		return since, true
	}
	since = unfinishedSince(p)
	return since, !since.IsZero() && p.late(since, limits.RenewedFault)
}

const (
	// fewRetries is how many failures may be separate incidents. One that lasts has more within a minute.
	fewRetries = 5
	// longestBackoff is the longest time between two retries of a controller.
	longestBackoff = 17 * time.Minute
)

// firstRetry is the start of the Events that repeat a condition's message, zero without any.
func firstRetry(p *Pool, c tree.Condition) time.Time {
	var first time.Time
	for _, event := range p.Pool.Warnings {
		switch {
		case event.Count > 0 && event.Count <= fewRetries:
			// It may have worked in between.
		case c.Changed.Sub(event.LastSeen) > longestBackoff:
			// That failure has ended.
		case c.Message != "" && strings.Contains(conditions.Masked(event.Message), c.Message):
			first = tree.Earliest(first, event.FirstSeen)
		}
	}
	return first
}

// unfinishedSince is a time after which no reconcile has reached its end, zero if nothing shows one.
func unfinishedSince(p *Pool) time.Time {
	var updating, since time.Time
	for _, c := range p.Pool.Conditions() {
		if c.Work() && c.True() {
			updating = tree.Latest(updating, c.Changed)
		}

		// A whole reconcile would have written this one for the present spec.
		if leftBehind(p, c) && slices.Contains(conditions.EveryPass, c.Type) {
			since = p.Pool.Edited()
		}
	}

	// It would also have created the token Secret of an update.
	if payload := p.Pool.Condition("ValidGeneratedPayload"); payload.Reason == "NotFound" && !updating.IsZero() {
		since = tree.Earliest(since, tree.Latest(updating, payload.Changed))
	}
	return since
}

// incompleteReconcile finds an error of the operator that sets no condition. The conditions show
// where its reconcile ended, and the ReconcileError Event says why.
func incompleteReconcile(p *Pool) List {
	if !p.IsNodePool() || p.Paused {
		return nil
	}
	if slices.ContainsFunc(p.Pool.Conditions(), tree.Condition.EndsPass) {
		return nil
	}
	where, since := reconcileEnd(p)
	if where == "" {
		return nil
	}

	u := Unmet{Step: OperatorPass, Object: p.Pool, Since: since, Kind: Stalled, Effect: ProvesWork}
	u.Condition = tree.Condition{Reason: "ReconcileIncomplete", Message: where, Value: p.Pool.Get("status", "conditions")}
	limit := limits.SilentOperator

	event, hasEvent := p.Chains().Warning(p.Pool, tree.Latest(since, p.Chains().Recently()))
	switch {
	case hasEvent:
		u.Causes = []chain.Link{event}
		u.Since = tree.Latest(since, event.Since)
		if !p.WhileClusterStarts(u.Since) {
			limit = limits.ReconcileError
		}
	case since.IsZero(), p.Owed != nil:
		return List{u} // stall has the clock for that
	default:
		u.Situation = OperatorSilent
	}

	u.State = lateOr(p.late(u.Since, limit), InTime)
	return List{u}
}

// reconcileEnd says how far the operator gets, and since when more is expected. It is "" if
// nothing shows that its reconcile ends early.
func reconcileEnd(p *Pool) (where string, since time.Time) {
	pool := p.Pool
	observed := pool.ObservedGeneration()
	untouched := observed == 0 && len(pool.Conditions()) == 0
	if untouched || observed < pool.Generation() {
		return "", time.Time{} // it has not begun
	}

	// The operator writes its conditions in a fixed order.
	firstAbsent := ""
	for _, typ := range conditions.EveryPass {
		c := pool.Condition(typ)
		if c.Type == "" {
			firstAbsent = cmp.Or(firstAbsent, typ)
		} else if leftBehind(p, c) {
			return "the operator's reconcile ends before it updates condition " + typ, tree.Latest(pool.Edited(), pool.Watched)
		}
	}

	if p.Owed != nil && p.Owed.Step == OperatorPass {
		return p.Owed.Condition.Message, tree.LastActivity(pool, p.Workload)
	}

	machines := pool.Condition("AllMachinesReady")
	switch {
	case workloadExists(p), p.Empty, p.Availability == tree.Available:
		// The operator got as far as it had to.
	case machines.Reason == "NotFound":
		return "the operator has created no machines", tree.LastActivity(pool)
	case machines.Type == "" && pool.Condition("UpdatingConfig").Type == "":
		return "the operator's reconcile ends before it writes condition " + firstAbsent, tree.LastActivity(pool)
	}
	return "", time.Time{}
}

// leftBehind reports whether the operator has yet to write a condition for the present spec.
func leftBehind(p *Pool, c tree.Condition) bool {
	older := c.ObservedGeneration > 0 && c.ObservedGeneration < p.Pool.Generation()
	return older && !conditions.Final(c, p.Pool.Object)
}

func workloadExists(p *Pool) bool {
	if p.Workload != nil || len(p.Machines) > 0 {
		return true
	}
	// The operator copies Ready from the workload, and records a version when that is complete.
	return p.Pool.Condition("Ready").Type != "" || p.Pool.Find("status", "version").Text() != ""
}
