package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/delivery"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// A preflight (the gate inside Flux or Argo CD) blocks a whole sync until the time window of every
// approval in it is open. This file finds the approvals for which that never happens, as when one pool is
// approved from March 1 until March 2, and another of the same Kustomization from March 2 until March 3.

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
		var closesFirst, opensLast approval.Entry
		for _, w := range together {
			closesEarlier := closesFirst.Until.IsZero() || w.Until.Before(closesFirst.Until)
			if !w.Until.IsZero() && closesEarlier {
				closesFirst = w.Entry
			}
			if w.NotBefore.After(opensLast.NotBefore) {
				opensLast = w.Entry
			}
		}
		if closesFirst.Expired(opensLast.NotBefore) {
			out = append(out, delivery.DisjointWindows(closesFirst, opensLast))
		}
	}
	return out
}

// windowsOf lists the approvals that let the pools and unevaluated changes of a management cluster pass.
func windowsOf(plan *pipeline.Scope, in *gate.Input, matcher *approval.Matcher) []window {
	if !in.Active() {
		return nil
	}
	var out []window
	for _, r := range in.Rollouts {
		if !gate.NeedsApproval(r) || in.Approval(r) == (gate.Approval{}) {
			continue
		}
		for _, e := range matcher.ValidEntries(matcher.PoolSubject(r)) {
			out = append(out, window{e, syncUnitOf(plan, verdict.DefinitionOf(&r))})
		}
	}
	for _, u := range in.Units {
		if e, found := matcher.ValidEntry(matcher.UnitSubject(u)); found && u.Object != nil {
			out = append(out, window{e, syncUnitOf(plan, u.Object.Reference())})
		}
	}
	return out
}

// syncUnitOf returns the Kustomization or Application that applies an object, or nil. A HelmRelease is
// checked with the unit that delivers it.
func syncUnitOf(plan *pipeline.Scope, ref model.Reference) *target.Unit {
	o := plan.Outcome(ref)
	if o == nil {
		return nil
	}
	var u *target.Unit
	switch {
	case len(o.RenderedInHead) > 0:
		u = o.RenderedInHead[0].Unit
	case len(o.RenderedInBase) > 0:
		// The object is pruned by the nearest unit that the head still has.
		u = o.RenderedInBase[0].Unit
		for isRemovedUnit(u) && u.ParentUnit != nil {
			u = u.ParentUnit
		}
		u = headVersionOf(u)
	}
	for u != nil && u.Kind == manifest.HelmRelease.Kind {
		u = u.ParentUnit
	}
	if u == nil || !isControllerManaged(u) {
		return nil
	}
	return u
}

// voidedApprovals warns of the merged approvals that the change voids while their window lies ahead or is open.
func voidedApprovals(matcher *approval.Matcher) []model.Finding {
	mayStillWait := func(e approval.Entry) bool { return e.Until.After(matcher.Now) || e.NotBefore.After(matcher.Now) }
	return lists.FilterMap(matcher.Updates(mayStillWait), func(u approval.Update) (model.Finding, bool) {
		return delivery.ApprovalVoided(u.Old), u.Voided
	})
}
