package check

import (
	"path"
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/said"
)

// Opening returns the step that follows the verdict, or "", and the record of a report that has printed both.
// Missing input and ManualSteps go before the findings that fail the run.
func Opening(d *Check) (string, *said.Record) {
	v := VerdictOf(d)
	step, record := v.NextStep(), v.Record()
	if step != "" || len(v.unpruned) > 0 || !v.failsByFinding() || v.String() == "" {
		return step, record
	}

	step = d.stepToPass()
	record.Mention(step, said.Section("next"))
	record.Cover(said.Section("next"), step)
	return step, record
}

// stepToPass says what to do about the findings that fail the run. The fix for an exceeded limit makes sense
// right below the verdict. That for a mistake needs the finding's message, so the step only leads there.
func (d *Check) stepToPass() string {
	severity := VerdictOf(d).run.severity
	failing := lists.Filter(d.shortenedFindings(), func(f *model.Finding) bool { return f.Suppressed == nil && f.Severity == severity })
	if len(failing) == 0 {
		return ""
	}
	if i := slices.IndexFunc(failing, func(f *model.Finding) bool { return !isAboutLimit(f) }); i >= 0 {
		return stepToResolve(failing[i], len(failing)) // No approval overrides a mistake.
	}
	if advice := distinctAdvice(failing); len(advice) == 1 && fitsBelowVerdict(failing[0].Fix) {
		return advice[0]
	}

	step := stepToResolve(failing[0], len(failing))
	if len(d.Approve) > 0 && !slices.ContainsFunc(failing, offersNoApproval) {
		step += ", or approve the change"
	}
	return step
}

// stepToResolve returns a text such as "resolve the 2 errors below, starting with pin/skew at new.yaml:25".
func stepToResolve(first *model.Finding, count int) string {
	name := first.Rule
	if first.Line > 0 {
		name += " at " + path.Base(first.File) + ":" + strconv.Itoa(first.Line)
	}
	if count == 1 {
		return "resolve the " + string(first.Severity) + " below, " + name
	}
	return "resolve the " + display.Count(count, string(first.Severity)) + " below, starting with " + name
}

// fitsBelowVerdict is false for long advice, and for a command, which cannot be pasted once it is wrapped.
func fitsBelowVerdict(fix *model.Fix) bool {
	const longestStep = 400
	if fix == nil {
		return false
	}
	_, command := model.CutCommand(fix)
	return command == "" && len(fix.Description) <= longestStep
}

func offersNoApproval(f *model.Finding) bool {
	return f.Fix == nil || !slices.ContainsFunc(f.Fix.Remedies, func(r model.Remedy) bool { return r.Kind == model.RemedyApprove })
}
