package gate

import (
	"cmp"
	"fmt"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Approver looks up recorded approvals.
type Approver interface {
	Pool(rollout.Rollout) Approval
	Unit(Unit) Approval
}

// Approval is the result of a lookup. The zero value means that nothing is recorded.
type Approval struct {
	// Reason is not empty when the rollout is approved.
	Reason string
	// Problem says why a recorded approval does not count.
	Problem string
	// Opens is the start of a window that has not opened yet.
	Opens time.Time
}

// poolKey identifies a verdict within one target.
type poolKey struct{ kind, namespace, cluster, pool, name string }

// Approval looks up the approval of a pool.
func (in *Input) Approval(r rollout.Rollout) Approval {
	if in.Approver == nil {
		return Approval{}
	}
	key := poolKey{r.Kind, r.Namespace, r.Cluster, r.Pool, r.Name}
	if _, known := in.approvals[key]; !known {
		if in.approvals == nil {
			in.approvals = map[poolKey]Approval{}
		}
		in.approvals[key] = in.Approver.Pool(r)
	}
	return in.approvals[key]
}

// NewNodesOnly is how an in-place NodePool takes a new machine template: no existing
// machine is touched.
const NewNodesOnly = "TemplateNewNodesOnly"

// Approvable reports whether an approval resolves the findings of a rule.
func Approvable(rule string) bool { return rule == notAllowed.ID || rule == notKnown.ID }

// Enforces reports whether a rule is one by which the gate refuses a change.
func Enforces(rule string) bool { return Approvable(rule) || rule == tooMany.ID }

// NeedsApproval reports whether the change replaces or deletes machines of a pool, or
// may. A rollout that was under way is not the change's doing.
func NeedsApproval(r rollout.Rollout) bool {
	empty := r.Machines != nil && *r.Machines == 0 && r.Most == 0
	// A managed control plane has no machines to count, but deleting it deletes the cluster.
	if r.How == rollout.Deleted {
		empty = r.Empty()
	}
	return (r.Replaces() || r.Rolls == rollout.Unknown) && !r.UnderWay && !empty && r.How != NewNodesOnly
}

// Permits reports whether an approval, or an annotation where those count, lets a pool roll.
func (in *Input) Permits(r rollout.Rollout) bool {
	return in.Approval(r).Reason != "" || !in.RequireApproval && in.reason(r) != ""
}

// repeatsReason reports whether the base has the annotation with the same reason.
func (in *Input) repeatsReason(r rollout.Rollout) bool {
	text := in.reason(r)
	return text != "" && in.Base != nil && (&Input{New: in.Base}).reason(r) == text
}

var staleApproval = Rule{Meta: model.Meta{
	ID: "rollout/stale-approval", Severity: model.Warning,
	Title:  "An annotation from an earlier change allows this rollout",
	Why:    "The " + AllowAnnotation + " annotation stays in the manifest and allows every later rollout. The base has the same reason, so it was probably written for another change.",
	Fix:    "Remove the annotation and record an approval with `kubectl rollout-pin approve`, or write a new reason.",
	Source: source,
	Fails:  annotatedExample("--no-rollout", "v1.32.4", AllowAnnotation+": agreed last March", AllowAnnotation+": agreed last March"),
	Passes: annotatedExample("--no-rollout", "v1.32.4", AllowAnnotation+": security release", AllowAnnotation+": agreed last March"),
}, Check: func(in *Input, out *model.Sink) {
	if !in.NoRollout || in.RequireApproval {
		return
	}
	base := &Input{New: in.Base}
	for r := range in.caused {
		if in.Approval(r).Reason != "" || !in.repeatsReason(r) {
			continue
		}
		// A cluster may have the reason already because an earlier sync applied a part of the change.
		if o := cmp.Or(base.object(r), base.cluster(r)); o != nil && o.Rendered() {
			f := in.find(r, fmt.Sprintf("%s is allowed to roll by a reason that the base already had: %q", poolName(r), in.reason(r)))
			f.Fix = &model.Fix{Description: "remove the " + AllowAnnotation + " annotation and run `kubectl rollout-pin approve`, or write a new reason"}
			out.Report(f)
		}
	}
}}

// Weakened describes the finding about a change that loosens the gate which checks it.
// The caller reports it, since it takes the settings and suppressions of both sides.
func Weakened() model.Meta {
	return model.Meta{
		ID: "rollout/gate-weakened", Severity: model.Warning,
		Title:  "The change weakens the gate that checks it",
		Why:    "A pull request can pass --no-rollout by adding a suppression, a baseline entry or an ignored path, or by relaxing the settings. Under --require-approval, or if the settings of the base have noRollout, such an edit takes effect only after it is merged.",
		Fix:    "Make the edit in a pull request of its own. To let one rollout pass, use `kubectl rollout-pin approve`.",
		Source: source,
		Fails:  example("--no-rollout", "v1.32.4", "rollout-pin.dev/ignore.rollout.not-allowed: urgent"),
		Passes: example("--no-rollout", "v1.32.4", AllowAnnotation+": security release"),
	}
}
