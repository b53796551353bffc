package check

import (
	"context"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/apiserver"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// Evaluate turns a change into a finished report. Missing is evidence without which a
// gate must not pass.
func (o *Options) Evaluate(ctx context.Context, change *pipeline.Change, missing []checks.Problem) (*report.Check, error) {
	doc, err := o.assess(ctx, change, missing)
	if err != nil {
		return nil, err
	}
	j := cli.Judged{Clock: o.Clock, Covers: func(object *checks.Object) bool {
		return o.Selects(object) && slices.ContainsFunc(change.Scopes, func(s *pipeline.Scope) bool { return s.Reports(object) })
	}}
	j.Snapshots = append(
		lists.Map(change.Scopes, func(s *pipeline.Scope) *checks.Snapshot { return s.Desired }),
		lists.Pick(change.Scopes, func(s *pipeline.Scope) (*checks.Snapshot, bool) { return s.Base, s.Base != nil })...)
	return doc, o.suppressGated(doc, j)
}

// assess runs the evaluation, and makes the document of its result.
func (o *Options) assess(ctx context.Context, change *pipeline.Change, missing []checks.Problem) (*report.Check, error) {
	options, err := o.evaluateOptions()
	if err != nil {
		return nil, err
	}
	options.Missing = missing
	options.Store = func(c apiserver.Change) (apiserver.Outcome, error) {
		return o.schema.apply(ctx, &o.InputOptions, c, change.Live)
	}
	result, err := evaluate.Run(change, options)
	if err != nil {
		return nil, o.MaskError(err)
	}
	o.Gaps = result.Gaps
	o.Approvals.record(result.Gate)

	doc := report.CheckOf(o.Profile, result)
	doc.New, doc.Summary.Read = !change.HasBase() && !o.Blind, &change.Stats
	doc.FailOn, doc.RequireComplete = o.FailOn, o.RequireComplete
	doc.Merge(checks.Result{NotEvaluated: cli.Unread(change.Problems())})
	o.reportUnits(doc, change)
	if len(result.OnlyInBase) > 0 && !o.Limits.Active() && o.Command == "check" {
		names := lists.Few(lists.Map(result.OnlyInBase, func(o *checks.Object) string { return o.Kind + " " + o.Namespace + "/" + o.Name }), 1)
		fmt.Fprintln(o.InputOptions.ErrOut, "Only in the base: "+names+". Use --prune to treat such pools as deleted.")
	}
	return doc, nil
}

func (o *Options) evaluateOptions() (evaluate.Options, error) {
	approvals, err := o.gateApprovals()
	return evaluate.Options{
		Settings: o.Settings, Limits: o.Limits, Approvals: approvals, Groups: o.Only,
		Selects: o.Selects, Affected: o.Affected, MachineKinds: o.MachineKinds,
		Now: o.Clock, NowGiven: o.Now != "", BaseUnknown: o.Blind,
	}, err
}

// Judge runs the rules and the gate on objects as they stand, to compare them with admission policies.
func (o *Options) Judge(desired *checks.Snapshot, b cli.Base) []checks.Finding {
	options := evaluate.Options{Settings: o.Settings, Limits: o.Limits, Selects: o.Selects, Affected: o.Affected, Now: o.Clock, NowGiven: o.Now != ""}
	return evaluate.Written(desired, b.Snapshot, pipeline.Mode{Live: b.Kind == cli.BaseLive, Prune: b.Kind != cli.BaseFiles}, options)
}
