package gate

import (
	"cmp"
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var staleApproval = Rule{Meta: model.Meta{
	ID: "rollout/stale-approval", Severity: model.Warning,
	Title:  "An annotation from an earlier change allows this rollout",
	Why:    "The " + AllowAnnotation + " annotation stays in the manifest and allows every later rollout. The annotation had the same text before this change, so it was probably written for an earlier change.",
	Fix:    "Remove the annotation and record an approval with `kubectl rollout-pin approve`, or put the reason for this rollout into the annotation.",
	Source: ruleSource,
	Fails:  annotatedExample("--no-rollout", "v1.32.4", AllowAnnotation+": agreed last March", AllowAnnotation+": agreed last March"),
	Passes: annotatedExample("--no-rollout", "v1.32.4", AllowAnnotation+": security release", AllowAnnotation+": agreed last March"),
}, Check: func(in *Input, out *model.Sink) {
	if !in.NoRollout || in.RequireApproval {
		return
	}

	base := &Input{New: in.Base}
	for r := range in.causedRollouts {
		if in.Approval(r).Reason != "" || !in.baseHasSameReason(r) {
			continue
		}
		// Only a rendered base counts: a live cluster may have the reason because an earlier sync
		// applied part of the change.
		if o := cmp.Or(poolIn(base.New, r), base.clusterObject(r)); o != nil && o.Rendered() {
			f := in.newFinding(r, fmt.Sprintf("%s is allowed to roll only because of a %s annotation that was there before this change: %q", poolName(r), AllowAnnotation, in.annotatedReason(r)))
			f.Fix = &model.Fix{Description: "remove the " + AllowAnnotation + " annotation and run `kubectl rollout-pin approve`, or put the reason for this rollout into the annotation"}
			out.Report(f)
		}
	}
}}
