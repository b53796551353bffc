package plugin

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/apiserver"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/delivery"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/snapshot"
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

// assess runs the rules and the gate for each scope, and joins the answers.
func (o *checkOptions) assess(ctx context.Context, change *pipeline.Change, missing []checks.Problem) (*report.Check, error) {
	first, limits := change.Scopes[0], o.limits
	missing = slices.Concat(missing, refusedReads(first.Desired, first.Base))
	whole := &gate.Input{Limits: limits, New: first.Desired, Base: first.Base, Unseen: missing, Units: gateUnits(change)}
	if first.Base != nil {
		whole.Unseen = slices.Concat(missing, change.Problems())
	}
	var doc *report.Check
	var err error
	if len(change.Scopes) == 1 {
		doc, err = o.assessScope(ctx, change, first, whole)
	} else {
		doc, err = o.assessScopes(ctx, change, whole)
	}
	if err != nil {
		return nil, err
	}
	doc.New, doc.Summary.Read = first.Base == nil && !o.blind, &change.Stats
	doc.Merge(checks.Result{NotEvaluated: slices.Concat(notEvaluated(missing), unread(change.Problems()))})
	o.reportUnits(doc, change)
	return doc, nil
}

// assessScopes gates each scope by itself, except that --max-machines holds for their sum.
func (o *checkOptions) assessScopes(ctx context.Context, change *pipeline.Change, whole *gate.Input) (*report.Check, error) {
	doc := report.NewCheck(o.profile, nil, checks.Result{})
	limits := o.limits
	limits.MaxMachines = nil
	for _, scope := range change.Scopes {
		part, err := o.assessScope(ctx, change, scope, &gate.Input{Limits: limits})
		if err != nil {
			return nil, err
		}
		doc.Join(part, scope.Folder, scope.Ambiguous)
		doc.Notes = append(doc.Notes, part.Notes...)
		doc.Summary.Objects += part.Summary.Objects
	}
	doc.Merge(o.runGate(doc, whole))
	sum := &gate.Input{Limits: gate.Limits{MaxMachines: o.limits.MaxMachines}, New: whole.New, Base: whole.Base}
	for _, scope := range change.Scopes {
		if sum.Active() {
			sum.New = sum.New.With(lists.Filter(scope.Desired.All(), scope.Reports)...)
		}
	}
	sum.Rollouts = rollouts(doc, sum.New, sum.Base)
	doc.Merge(gate.Evaluate(sum))
	return doc, nil
}

func (o *checkOptions) assessScope(ctx context.Context, change *pipeline.Change, scope *pipeline.Scope, limits *gate.Input) (*report.Check, error) {
	opened, err := snapshot.Open(scope.Desired, scope.Base)
	if err != nil {
		return nil, err
	}
	e := &evaluation{
		checkOptions: o, desired: opened.Objects, base: scope.Base, removed: scope.Removed, gone: scope.Gone,
		live: change.Live, whole: change.Whole() && len(refusedReads(scope.Desired, scope.Base)) == 0,
		reports: func(object *checks.Object) bool { return o.selects(object) && scope.Reports(object) },
	}
	open := e.placeholders(scope)
	if change.Files == nil && scope.Base != nil {
		open.Merge(e.dropUnnamed())
		open.Merge(e.onlyInBase())
	}
	// Approvals are about the manifests, without what a server adds to them.
	limits.New, limits.Base, limits.Target, limits.Removed = e.desired, e.base, scope.Folder, scope.Deleted()
	o.approvals.written = func(ref checks.Reference) approval.Written {
		object, tokens := scope.Written(ref)
		return approval.Written{Object: cmp.Or(object, either(ref.GroupKind, ref.Namespace, ref.Name, opened.Objects)), Tokens: tokens}
	}
	stored, err := o.schema.apply(ctx, &o.inputOptions, apiserver.Change{Desired: e.desired, Base: e.base, Selects: e.reports}, change.Live)
	if err != nil {
		return nil, err
	}
	e.desired, e.base, e.rejected = stored.Desired, stored.Base, stored.Rejected
	doc := e.run()
	doc.Merge(stored.Result)
	doc.Result.Findings = slices.DeleteFunc(doc.Result.Findings, opened.Unfounded)
	e.decide(doc)
	scope.Excuse(doc.Result.Findings)

	verdicts := pipeline.Verdicts{Rollouts: doc.Rollouts, NodePools: doc.NodePools, Result: doc.Result}
	scope.Amend(&verdicts, e.reports)
	doc.Rollouts, doc.NodePools, doc.Result, doc.Notes = verdicts.Rollouts, verdicts.NodePools, verdicts.Result, verdicts.Notes
	doc.Merge(open)
	doc.Merge(e.limit(checks.Result{NotEvaluated: opened.NotEvaluated}, e.desired))

	limits.Rollouts, limits.UnitDigest = rollouts(doc, e.desired, e.base), unitDigests(change, scope.Folder)
	limits.Unseen = slices.Concat(limits.Unseen, opened.Unproven, e.unseen)
	doc.Merge(o.runGate(doc, limits))
	doc.Summary.Objects = len(lists.Filter(e.desired.All(), scope.Reports))
	return doc, nil
}

// placeholders reports the variables without a value in objects that rules read.
func (e *evaluation) placeholders(scope *pipeline.Scope) checks.Result {
	configures := len(e.desired.List(nodepool.NodePoolKind, "")) > 0
	return checks.Placeholders(lists.Filter(e.desired.All(), func(o *checks.Object) bool {
		return len(o.Placeholders) > 0 && e.reports(o) && (kinds.Describes(o.GroupKind()) || configures && o.GroupKind() == manifest.ConfigMap && scope.Used(o))
	}))
}

// dropUnnamed leaves out objects whose names depend on a variable without a value. Against
// real names they would look new.
func (e *evaluation) dropUnnamed() (out checks.Result) {
	e.desired = e.desired.Without(func(o *checks.Object) bool {
		i := slices.IndexFunc(o.Placeholders, func(p checks.Placeholder) bool {
			return p.Use == checks.Named && (p.Field == "metadata.name" || p.Field == "metadata.namespace")
		})
		if i < 0 || holds(e.base, o) || !kinds.Describes(o.GroupKind()) {
			return false
		}
		p := o.Placeholders[i]
		out.NotEvaluated = append(out.NotEvaluated, checks.NotEvaluated{
			ID: "placeholder", Object: o.Ref(), Because: p.String() + " is a part of " + p.Field + " and has no value, so the object cannot be found in the base",
			How: "give --set " + p.Name + "=VALUE, or pass a file of values with --set-from FILE",
		})
		last := out.NotEvaluated[len(out.NotEvaluated)-1]
		e.unseen = append(e.unseen, checks.Problem{Position: p.Position, Message: last.Because, How: last.How})
		return true
	})
	return out
}

// onlyInBase reports pools whose manifests only the base has. The input may be a part of
// the desired state, so they are assumed to stay.
func (e *evaluation) onlyInBase() (out checks.Result) {
	pools := append(rollout.Removed(e.desired, e.base), e.base.List(manifest.NodePool, "")...)
	pools = lists.Filter(pools, func(o *checks.Object) bool {
		return e.reports(o) && !holds(e.desired, o) && !o.Get("metadata", "resourceVersion").Exists()
	})
	switch {
	case len(pools) == 0 || e.live:
	case e.limits.Active():
		out.Findings = lists.Map(pools, delivery.OnlyInBase)
	case e.command == "check":
		names := lists.Few(lists.Map(pools, func(o *checks.Object) string { return o.Kind + " " + o.Namespace + "/" + o.Name }), 1)
		fmt.Fprintln(e.inputOptions.ErrOut, "Only in the base: "+names+". Use --prune to treat such pools as deleted.")
	}
	return out
}
