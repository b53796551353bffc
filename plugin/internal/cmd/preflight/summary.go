package preflight

import (
	"cmp"
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/evidence"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// summarizedNotes are the "not evaluated" notes that say how a rollout can get past the Job, most urgent first.
var summarizedNotes = []string{evidence.PreflightBypass, evidence.PreflightSettings, evidence.SecretValue, evidence.NestedRelease, evidence.PrunedObject}

// summary builds the lines that open the Job's log: whether the sync passed, and why. If err is set,
// the check could not run, which blocks the sync.
func (o *preflightOptions) summary(checked syncResult, err error) hooks.Summary {
	clean := func(text string) string { return display.Sanitize(display.Clean(o.Variables.Mask(text))) }
	s := hooks.Summary{Status: "BLOCKED", Subject: o.subject, Revision: clean(o.revision), IdleReleases: checked.idleReleases}
	if o.flags.Output.ReportOnly {
		s.Status = "WOULD BLOCK (--report-only)"
	}
	if err != nil {
		s.Verdict = "the revision could not be checked"
		s.Reasons = []string{"error: " + clean(err.Error())}
		return s
	}

	doc := checked.report
	s.Verdict = clean(cmp.Or(doc.Effect(), "the revision changes no pool"))
	if assumption := doc.Assumption(); assumption != "" {
		s.Warnings = append(s.Warnings, clean("the verdict assumes that "+assumption))
	}
	for _, id := range summarizedNotes {
		for _, n := range doc.NotEvaluated() {
			if n.ID == id {
				s.Warnings = append(s.Warnings, clean(n.Because+". Fix: "+n.How+"."))
			}
		}
	}
	outcome := o.flags.Output.Outcome(doc)
	if outcome.Status == coverage.Passed {
		s.Status = "PASSED"
		// Even on a pass, name the changes whose effect on the pools could not be evaluated.
		for _, n := range doc.Coverage.Gaps(coverage.Rollouts, coverage.Subject) {
			s.Reasons = append(s.Reasons, clean(n.Because))
		}
		return s
	}
	reasons := lists.Map(outcome.Findings, blockingReason)
	for _, n := range outcome.Notes {
		reasons = append(reasons, "not evaluated: "+n.Because)
	}
	s.Reasons = lists.Map(reasons, clean)
	s.MayNeedFlags = slices.ContainsFunc(outcome.Findings, func(f *model.Finding) bool {
		// A refused read needs another role, and its advice says how to generate that.
		isRefusedRead := func(n model.NotEvaluated) bool { return n.ID == evidence.LiveRead && n.Because == f.RepeatedNote }
		return mayAdviseFlag(f) && !slices.ContainsFunc(doc.NotEvaluated(), isRefusedRead)
	})
	s.ApproveCommands = lists.Map(doc.Approve, o.Variables.Mask)
	s.AcceptCommands = lists.Map(lists.Distinct(lists.FilterMap(outcome.Findings, acceptCommand)), o.Variables.Mask)
	return s
}

// mayAdviseFlag reports whether the advice of a finding may name a flag of check. It may for the limit on
// machines, and for a release or file that could not be evaluated.
func mayAdviseFlag(f *model.Finding) bool {
	if f.RepeatedNote == "" || f.Fix == nil {
		return f.Rule == gate.TooManyID
	}
	advisesOnlyReview := len(f.Fix.Remedies) == 1 && f.Fix.Remedies[0].Kind == model.RemedyReview
	return !advisesOnlyReview
}

// acceptCommand returns the command that ends the advice of a prediction.
func acceptCommand(f *model.Finding) (command string, found bool) {
	if f.Fix != nil {
		_, command = model.CutCommand(f.Fix)
	}
	return command, command != ""
}

func blockingReason(f *model.Finding) string {
	text := wording.QualifiedMessage(f) + " [" + f.Rule + "]"
	if f.Object == nil && module.IsModuleFile(f.File) {
		return document.Place(f.Position) + ": " + text
	}
	if f.Object != nil && !wording.Mentions(text, wording.Object(f.Object.Kind, f.Object.Namespace, f.Object.Name)) {
		text = f.Object.Kind + " " + path.Join(f.Object.Namespace, f.Object.Name) + ": " + text
	}
	return text
}
