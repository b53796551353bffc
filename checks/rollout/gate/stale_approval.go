package gate

import (
	"cmp"
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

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
