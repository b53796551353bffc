package plugin

import (
	"context"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/apiserver"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// evaluate turns a change into a finished report. Missing is evidence without which a
// gate must not pass.
func (o *checkOptions) evaluate(ctx context.Context, change *pipeline.Change, missing []checks.Problem) (*report.Check, error) {
	doc, err := o.assess(ctx, change, missing)
	if err != nil {
		return nil, err
	}
	j := judged{clock: o.clock, covers: func(object *checks.Object) bool {
		return o.selects(object) && slices.ContainsFunc(change.Scopes, func(s *pipeline.Scope) bool { return s.Reports(object) })
	}}
	j.snapshots = append(
		lists.Map(change.Scopes, func(s *pipeline.Scope) *checks.Snapshot { return s.Desired }),
		lists.Pick(change.Scopes, func(s *pipeline.Scope) (*checks.Snapshot, bool) { return s.Base, s.Base != nil })...)
	return doc, o.suppressGated(doc, j)
}

// assess runs the evaluation, and makes the document of its result.
func (o *checkOptions) assess(ctx context.Context, change *pipeline.Change, missing []checks.Problem) (*report.Check, error) {
	options, err := o.evaluateOptions()
	if err != nil {
		return nil, err
	}
	options.Missing = missing
	options.Store = func(c apiserver.Change) (apiserver.Outcome, error) {
		return o.schema.apply(ctx, &o.inputOptions, c, change.Live)
	}
	result, err := evaluate.Run(change, options)
	if err != nil {
		return nil, o.maskError(err)
	}
	o.gaps = result.Gaps
	o.approvals.record(result.Gate)

	doc := report.CheckOf(o.profile, result)
	doc.New, doc.Summary.Read = !change.HasBase() && !o.blind, &change.Stats
	doc.FailOn, doc.RequireComplete = o.failOn, o.requireComplete
	doc.Merge(checks.Result{NotEvaluated: unread(change.Problems())})
	o.reportUnits(doc, change)
	if len(result.OnlyInBase) > 0 && !o.limits.Active() && o.command == "check" {
		names := lists.Few(lists.Map(result.OnlyInBase, func(o *checks.Object) string { return o.Kind + " " + o.Namespace + "/" + o.Name }), 1)
		fmt.Fprintln(o.inputOptions.ErrOut, "Only in the base: "+names+". Use --prune to treat such pools as deleted.")
	}
	return doc, nil
}

func (o *checkOptions) evaluateOptions() (evaluate.Options, error) {
	approvals, err := o.gateApprovals()
	return evaluate.Options{
		Settings: o.settings, Limits: o.limits, Approvals: approvals, Groups: o.only,
		Selects: o.selects, Affected: o.affected, MachineKinds: o.machineKinds,
		Now: o.clock, NowGiven: o.now != "", BaseUnknown: o.blind,
	}, err
}

// judge runs the rules and the gate on objects as they stand, to compare them with admission policies.
func (o *checkOptions) judge(desired *checks.Snapshot, b base) []checks.Finding {
	options := evaluate.Options{Settings: o.settings, Limits: o.limits, Selects: o.selects, Affected: o.affected, Now: o.clock, NowGiven: o.now != ""}
	return evaluate.Written(desired, b.snapshot, pipeline.Mode{Live: b.kind == baseLive, Prune: b.kind != baseFiles}, options)
}
