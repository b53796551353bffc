package gate

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// NotKnownID is the rule that blocks a change if `check` cannot tell whether it replaces machines.
const NotKnownID = "rollout/not-known"

var notKnown = Rule{Meta: model.Meta{
	ID: NotKnownID, Severity: model.Error, Assumes: model.AssumesNothing,
	Title:  "It is unknown whether machines would roll",
	Why:    "A change that `check` could not evaluate may replace machines, so it must not pass unnoticed. An unknown result fails --no-rollout and --require-approval, and fails --max-machines when the limit could be exceeded.",
	Fix:    "If the report lists files or objects as missing, give them to `check`. Otherwise, review the change and record an approval with `kubectl rollout-pin approve`.",
	Source: ruleSource,
	Fails:  withoutBaseObject(example("--no-rollout", "v1.32.4", "")),
	Passes: withoutBaseObject(example("--no-rollout", "v1.32.4", AllowAnnotation+": reviewed by hand")),
}, Check: func(in *Input, out *model.Sink) {
	in.reportUnknownPools(out)
	in.reportUnrenderedChanges(out)
	in.reportUnreadableChanges(out)
}}

// reportUnknownPools reports the pools of which it is unknown whether they roll, or how many machines
// they have. That matters if rollouts need permission, or if the worst case exceeds --max-machines.
func (in *Input) reportUnknownPools(out *model.Sink) {
	mayExceed := in.mayExceedLimit()
	unknownFails := in.requiresPermission() || mayExceed
	report := out.Report
	if mayExceed && in.certainCount().machines <= *in.MaxMachines && in.exceedsLimitOnceApproved() {
		// An approval would only turn these findings into rollout/too-many.
		advice := in.limitAdvice() + "; an approval does not override the limit"
		report = func(f model.Finding) {
			remedy := model.Remedy{Text: advice}
			// A report may show this remedy apart from the one that keeps the pool, so it states its condition.
			if slices.ContainsFunc(f.Fix.Remedies, func(r model.Remedy) bool { return r.Kind == model.RemedyKeepPool }) {
				remedy.Text = "only if the machines may be deleted, " + advice
			}
			f.Fix = model.SubstituteRemedy(f.Fix, model.RemedyApprove, remedy)
			out.Report(f)
		}
	}

	for r := range in.causedRollouts {
		rollsUncounted := r.Replaces() && r.Machines == nil // the pool certainly rolls, but its size is unknown
		switch {
		case in.Permits(r): // approved or annotated, so there is nothing to report
		case r.Rolls == rollout.Unknown && unknownFails:
			report(in.unknownVerdictFinding(r))
		case rollsUncounted && mayExceed:
			outcome := " rolls"
			if r.GatedScaleDown != nil {
				outcome = scaleDownSuffix(r.GatedScaleDown)
			} else if r.How == rollout.Deleted {
				outcome = " is deleted"
			}
			statement := fmt.Sprintf("%s, and the input does not show how many machines it has, so the change may exceed the limit of %d %s", poolName(r)+outcome, *in.MaxMachines, limitNames)
			f := in.refusalFinding(r, refusalText{statement: statement}, model.Remedy{Text: in.unknownSizeAdvice()})
			for i := range f.Former {
				f.Former[i].Rule = NotKnownID // The size was unknown to earlier releases too.
			}
			report(f)
		}
	}
}

// reportUnrenderedChanges reports each changed HelmRelease, Kustomization or the like that could not be
// rendered, unless an approval with a reason is recorded for it.
func (in *Input) reportUnrenderedChanges(out *model.Sink) {
	for _, u := range in.Units {
		if approval := in.UnitApproval(u); approval.Reason == "" {
			out.Report(approval.withProblem(u.finding()))
		}
	}
}

func (in *Input) reportUnreadableChanges(out *model.Sink) {
	for _, p := range in.Unseen {
		out.Report(model.Finding{
			Message: "it is unknown whether this change rolls machines: " + p.Message, RepeatedNote: p.Message, Position: p.Position,
			Fix: &model.Fix{Description: cmp.Or(p.How, model.RenderAdvice)},
		})
	}
}

// keepPoolAdvice is replaced by a caller that knows which setting would protect the pool.
const keepPoolAdvice = "to keep the machines, revert the change"

// unknownVerdictFinding returns the finding for a pool that the change may roll or delete.
func (in *Input) unknownVerdictFinding(r rollout.Rollout) model.Finding {
	if r.GatedScaleDown != nil {
		return in.hiddenSizeFinding(r)
	}

	question := "this change replaces the machines of " + poolName(r)
	remedy := model.FollowNotes()
	if r.How == rollout.Deleted {
		question = poolName(r) + outcomeSuffix(r)
		remedy = model.Remedy{Kind: model.RemedyKeepPool, Text: keepPoolAdvice}
	}

	return in.refusalFinding(r, refusalText{statement: "it is unknown whether " + question, cause: possibleCauseSentence(r)}, remedy)
}

// possibleCauseSentence names the edit that may roll or delete a pool, or returns "".
func possibleCauseSentence(r rollout.Rollout) string {
	switch {
	case len(r.Edits()) == 0:
		return ""
	case r.How != rollout.Deleted:
		return ". Possible cause of a rollout: " + r.Summary()
	case len(r.Because[0].Via) > 0: // Via says why the object may be pruned
		return ". Possible cause of a deletion: " + r.Because[0].Via[0]
	case r.Why != "":
		return ". Possible cause of a deletion: " + r.Why
	}
	return ""
}
