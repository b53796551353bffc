package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// A pool that only may roll counts towards --max-machines too. If the limit may be exceeded, such a pool fails with
// rollout/not-known until it is approved. From then on, the change fails with rollout/too-many.

// limitMachines applies --max-machines to the pools of all management clusters together. Their approvals must have
// been looked up.
func (g *gatekeeper) limitMachines(joined Verdicts) model.Result {
	withoutApprovals := gate.Evaluate(g.limitInput(joined, nil))
	if g.areAllSuppressed(withoutApprovals.Findings) {
		return withoutApprovals // An approval must not void the entries of a baseline, or of the setting ignore.
	}
	return gate.Evaluate(g.limitInput(joined, knownApprovals(func(r rollout.Rollout) string { return r.Allowed })))
}

// excessOnceApproved returns the finding of rollout/too-many that gated lacks only because a pool is not yet approved.
func (g *gatekeeper) excessOnceApproved(gated Verdicts) model.Result {
	if slices.ContainsFunc(gated.Findings, func(f model.Finding) bool { return f.Rule == gate.TooManyID }) {
		return model.Result{}
	}
	return gate.Evaluate(g.limitInput(gated, knownApprovals(func(rollout.Rollout) string { return "assumed" })))
}

// limitInput has the pools of all management clusters, and no limit but --max-machines. The approver may be nil.
func (g *gatekeeper) limitInput(joined Verdicts, approver gate.Approver) *gate.Input {
	first := g.change.Scopes[0]
	total := &gate.Input{Limits: gate.Limits{MaxMachines: g.limits.MaxMachines}, New: first.Desired, Base: first.Base, Approver: approver}
	if total.Active() { // --max-machines is set
		ownObjects := func(scope *pipeline.Scope) []*model.Object { return lists.Filter(scope.Desired.All(), scope.Reports) }
		total.New = total.New.With(lists.FlatMap(g.change.Scopes, ownObjects)...)
	}
	if len(g.lostPools) > 0 {
		total.UnrenderedUnit = func(r rollout.Rollout) *gate.Unit { return g.lostPools[verdict.DefinitionOf(&r)].request }
		// A finding must be about the pool's own manifest, because a suppression may name that.
		total.New = total.New.With(manifestsOf(g.lostPools)...)
	}
	pools := joined.allPools(total.New, total.Base)
	total.Rollouts = withScaleDownsAsDeletions(pools)
	total.Former = func(r rollout.Rollout) []rollout.Rollout { return withFormerScaleDown(r, pools) }
	total.FurtherActions = g.furtherActions.of
	total.OldStates = g.oldStates
	total.Suppress = g.markSuppressed
	return total
}

// oldStates returns the management clusters that may have had a pool. A verdict has a folder only if its name is
// ambiguous.
func (g *gatekeeper) oldStates(r rollout.Rollout) []gate.OldState {
	return lists.FilterMap(g.change.Scopes, func(scope *pipeline.Scope) (gate.OldState, bool) {
		return gate.OldState{Base: scope.Base, Removed: scope.Deleted}, scope.Base != nil && (r.Folder == "" || r.Folder == scope.Folder)
	})
}

// markSuppressed marks the findings, of any management cluster, that the user has suppressed.
func (g *gatekeeper) markSuppressed(findings []*model.Finding) {
	if g.suppress != nil {
		pipeline.AssignFindings(findings, g.change.Scopes...)
		g.suppress(findings)
	}
}

func (g *gatekeeper) areAllSuppressed(findings []model.Finding) bool {
	marked := lists.Pointers(slices.Clone(findings))
	g.markSuppressed(marked)
	return !slices.ContainsFunc(marked, func(f *model.Finding) bool { return f.Suppressed == nil })
}

// knownApprovals is a gate.Approver that looks nothing up. It returns the reason for which a pool may roll, or "".
type knownApprovals func(rollout.Rollout) string

// Pool implements gate.Approver.
func (reasonOf knownApprovals) Pool(r rollout.Rollout) gate.Approval {
	return gate.Approval{Reason: reasonOf(r)}
}

// Unit implements gate.Approver. The limit counts only pools.
func (knownApprovals) Unit(approvalRequest) gate.Approval { return gate.Approval{} }
