package waiting

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/delivery"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// A preflight (the gate inside Flux or Argo CD) blocks a whole sync until the time window of every
// approval in it is open. This file finds the approvals for which that never happens, as when one pool is
// approved from March 1 until March 2, and another of the same Kustomization from March 2 until March 3.

// CheckWindows reports the approvals of one management cluster whose windows are never open together, and the
// merged ones that the change voids.
func CheckWindows(scope *pipeline.Scope, in *gate.Input, matcher *approval.Matcher) []model.Finding {
	if !in.Active() {
		return nil
	}
	return slices.Concat(disjointWindows(windowsOf(scope, in, matcher)), voidedApprovals(matcher))
}

// window is a valid approval, with the Kustomization or Application that applies what it approves.
type window struct {
	approval.Entry
	// syncUnit is nil if no controller is known.
	syncUnit *target.Unit
}

// disjointWindows reports each sync whose last window opens after its first has closed.
func disjointWindows(windows []window) []model.Finding {
	var out []model.Finding
	for _, together := range lists.GroupBy(windows, func(w window) *target.Unit { return w.syncUnit }) {
		if common := overlapOf(lists.Map(together, func(w window) approval.Entry { return w.Entry })); common.isEmpty() {
			out = append(out, delivery.DisjointWindows(common.closesFirst, common.opensLast))
		}
	}
	return out
}

// overlap is the time in which several windows are all open. A zero entry leaves that end unlimited.
type overlap struct{ opensLast, closesFirst approval.Entry }

func overlapOf(entries []approval.Entry) overlap {
	var o overlap
	for _, e := range entries {
		closesEarlier := o.closesFirst.Until.IsZero() || e.Until.Before(o.closesFirst.Until)
		if !e.Until.IsZero() && closesEarlier {
			o.closesFirst = e
		}
		if e.NotBefore.After(o.opensLast.NotBefore) {
			o.opensLast = e
		}
	}
	return o
}

func (o overlap) isEmpty() bool { return o.closesFirst.Expired(o.opensLast.NotBefore) }

// windowsOf lists the approvals that let the pools and unevaluated changes of a management cluster pass.
func windowsOf(scope *pipeline.Scope, in *gate.Input, matcher *approval.Matcher) []window {
	var out []window
	for _, r := range in.Rollouts {
		if !gate.NeedsApproval(r) || in.Approval(r) == (gate.Approval{}) {
			continue
		}
		for _, e := range matcher.ValidEntries(matcher.PoolSubject(r)) {
			out = append(out, window{e, syncUnitOf(scope, verdict.DefinitionOf(&r))})
		}
	}
	for _, u := range in.Units {
		if e, found := matcher.ValidEntry(matcher.UnitSubject(u)); found && u.Object != nil {
			out = append(out, window{e, syncUnitOf(scope, u.Object.Reference())})
		}
	}
	return out
}

// syncUnitOf returns the Kustomization or Application that applies an object, or nil.
func syncUnitOf(scope *pipeline.Scope, ref model.Reference) *target.Unit {
	if o := scope.Outcome(ref); o != nil {
		return syncOfOutcome(o).unit
	}
	return nil
}

// voidedApprovals warns of the merged approvals that the change voids while their window lies ahead or is open.
func voidedApprovals(matcher *approval.Matcher) []model.Finding {
	mayStillWait := func(e approval.Entry) bool { return approval.HasWindowAfter(e, matcher.Now) }
	return lists.FilterMap(matcher.Updates(mayStillWait), func(u approval.Update) (model.Finding, bool) {
		return delivery.ApprovalVoided(u.Old), u.Voided
	})
}
