package evaluate

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/locate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/size"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// A lower size is no rollout, so it never changes whether a pool rolls. Unless gateScaleDown is false,
// a pool that gets the warning rollout/scale-down also gets a GatedScaleDown. Only the gate sees such a
// pool as deleted; reports and drain forecasts still see a scale-down.

// withSizeChanges marks the pools that are created, and counts the machines that a lower size removes.
// The result has the warnings about risky scale-downs, but a reported finding that says the same only gets their advice.
func withSizeChanges(mgmt management.Cluster, sizes *size.Reader, locator *locate.Locator, pools []verdict.Pool, reported []model.Finding, options Options) ([]verdict.Pool, model.Result) {
	if sets := shrinkingMachineSets(mgmt, sizes); len(sets) > 0 {
		pools = append(pools, sets...)
		verdict.Sort(pools)
	}
	for _, p := range pools {
		if p.Rolls == rollout.No {
			p.New = sizes.IsNew(p.Rollout)
		}
	}
	if mgmt.Base == nil {
		return pools, model.Result{}
	}

	isGated := options.GateScaleDown && options.Limits.Active()
	warnings := model.Result{Findings: sizes.ResetWarnings()}
	for _, p := range pools {
		machines, risk := sizes.ScaleDown(p.Rollout)
		if !p.IsRejectedNodePool() {
			p.ScaledDown = machines
		}
		if isRemoved(p.Rollout) || p.IsRejectedNodePool() {
			countOldSize(sizes, p)
		}
		if risk == nil && isGated {
			risk = maximumInBaseline(sizes, p, options)
		}
		if risk == nil {
			if warning, found := sizes.NewConflictWarning(p.Rollout); found {
				warnings.Findings = append(warnings.Findings, warning)
			}
			continue
		}
		risk.Warning.FormerFile = risk.Warning.File
		risk.Warning.Position = locator.FindingPosition(&risk.Warning)
		if i := indexOfResetWarning(risk, reported); i >= 0 {
			reported[i].Fix = risk.Warning.Fix
		} else {
			warnings.Findings = append(warnings.Findings, risk.Warning)
		}
		if isGated {
			risk.ScaleDown.Position = risk.Warning.Position
			gateScaleDown(p, risk.ScaleDown)
		}
	}
	if isGated {
		pools = withGatedHiddenSizes(mgmt, sizes, pools)
	}
	return pools, warnings
}

// countOldSize is for a pool whose lower size spares no machine, as when Flux deletes the pool to create it again.
// One that is lowered to zero counts as a scale-down.
func countOldSize(sizes *size.Reader, p verdict.Pool) {
	if p.IsCluster() || p.Machines == nil || *p.Machines == 0 {
		return
	}
	if before, _ := sizes.Before(p.Rollout); before != nil && *before > *p.Machines {
		p.Machines = new(*before)
	}
}

// maximumInBaseline returns a small step of the maximum, if the pool also rolls and the baseline has the warning about
// that step. The baseline's entry for the rollout then records the maximum too, and would not match without it.
func maximumInBaseline(sizes *size.Reader, p verdict.Pool, options Options) *size.Risk {
	if options.Approvals.WithoutBaseline || options.Acceptance.Suppress == nil || !gate.NeedsApproval(*p.Rollout) {
		return nil
	}
	risk := sizes.OrdinaryMaximum(p.Rollout)
	if risk == nil {
		return nil
	}
	warning := risk.Warning
	options.Acceptance.Suppress([]*model.Finding{&warning})
	if !model.IsSuppressedBy(&warning, model.ByBaseline) {
		return nil
	}
	return risk
}

// indexOfResetWarning finds the warning rollout/replicas-reset that already says that replicas overrides the
// autoscaler. A warning that v0.12.0 gave too, as for a scale to zero, says more, and baselines record it.
func indexOfResetWarning(risk *size.Risk, reported []model.Finding) int {
	if former := risk.ScaleDown.Former; former == nil || former.Reported {
		return -1
	}
	return slices.IndexFunc(reported, func(f model.Finding) bool {
		return f.Rule == "rollout/replicas-reset" && f.Field == risk.Warning.Field && f.Object.Compare(risk.Warning.Object) == 0
	})
}

// gateScaleDown makes a scale-down count at the gate, and notes whether the pool needs an approval anyway.
func gateScaleDown(p verdict.Pool, scaleDown poolspec.ScaleDown) {
	scaleDown.WithRollout = gate.NeedsApproval(*p.Rollout)
	p.GatedScaleDown = &scaleDown
}

// withScaleDownsAsDeletions returns the verdicts as the gate counts them, and leaves the argument as it is.
func withScaleDownsAsDeletions(pools []rollout.Rollout) []rollout.Rollout {
	if !slices.ContainsFunc(pools, func(r rollout.Rollout) bool { return r.GatedScaleDown != nil }) {
		return pools // A fleet's list is too large to copy without need.
	}

	out := slices.Clone(pools)
	for i := range out {
		if out[i].GatedScaleDown != nil {
			out[i] = asDeletion(out[i])
		}
	}
	return out
}

// asDeletion turns a gated scale-down into the deletion of the machines that go. For five machines that
// become three, these are two, or all five if the other three are replaced.
func asDeletion(r rollout.Rollout) rollout.Rollout {
	scaleDown := r.GatedScaleDown
	newSizeIsKnown := scaleDown.To != nil // It is not if the replicas are encrypted.
	certainlyRolls := scaleDown.WithRollout && r.Replaces()
	r.Rolls = rollout.Unknown
	if newSizeIsKnown || certainlyRolls {
		r.Rolls = rollout.Yes
	}
	r.How = rollout.Deleted
	// This change starts the deletion at once, even if a rollout is under way or scheduled.
	r.UnderWay = false
	r.Due = time.Time{}

	untouched := 0
	if newSizeIsKnown && !scaleDown.WithRollout {
		untouched = *scaleDown.To
	}
	// Machines is the exact number. If the old size is unknown, there is only the upper bound Most.
	r.Machines = nil
	r.Most = max(0, scaleDown.FromAtMost-untouched)
	if scaleDown.From != nil {
		r.Machines = new(*scaleDown.From - untouched)
	}
	return r
}
