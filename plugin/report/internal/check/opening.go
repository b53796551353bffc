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

// Opening is the top of a report, which says what to do. That is a step below the verdict, or else the findings
// that the user must act on, which then come before the pools:
//
//	Verdict: rolls 3 machines in 1 pool; a drain cannot finish
//	error  rollout/drain-blocked  after.yaml:88:15
//	  MachineDeployment fleet/web will hang while draining: PodDisruptionBudget shop/db never allows an eviction
//	  fix: add replicas, or relax the budget
type Opening struct {
	// Next is the step that follows the verdict, or "".
	Next string
	// Record is that of a report that has printed the verdict and Next.
	Record *said.Record
	// Leads reports whether a finding comes before the pools.
	Leads func(*model.Finding) bool
}

// OpeningOf prefers mistakes to approvals, because no approval overrides a mistake. If nothing else is to be
// done, the warnings of one rule lead, since more would push the pools off the screen.
func OpeningOf(d *Check) Opening {
	v := VerdictOf(d)
	o := Opening{Next: v.NextStep(), Record: v.Record(), Leads: func(*model.Finding) bool { return false }}
	switch {
	case v.String() == "": // Without pools, the findings come first anyway.
	case v.run.failingCount > 0:
		o.Leads = func(f *model.Finding) bool { return v.run.isWorst(f) && !isAboutLimit(f) }
	case o.Next != "": // Missing input comes first.
	case v.failsByFinding():
		o.Next = d.stepToPass()
		o.Record.Mention(o.Next, said.Section("next"))
		o.Record.Cover(said.Section("next"), o.Next)
	case len(v.unpruned) == 0: // Otherwise ManualSteps say what to do.
		rule := d.ruleOfFirstWarning()
		o.Leads = func(f *model.Finding) bool { return isOpenWarning(f) && f.Rule == rule }
	}
	return o
}

func isOpenWarning(f *model.Finding) bool { return f.Severity == model.Warning && f.Suppressed == nil }

func (d *Check) ruleOfFirstWarning() string {
	findings := d.Findings()
	if i := slices.IndexFunc(findings, isOpenWarning); i >= 0 {
		return findings[i].Rule
	}
	return ""
}

// stepToPass says what to do about the limits that the change exceeds.
func (d *Check) stepToPass() string {
	v := VerdictOf(d)
	failing := lists.Filter(d.shortenedFindings(), v.run.isWorst)
	if !slices.ContainsFunc(failing, func(f *model.Finding) bool { return !v.unprunedObjects.has(f.Object) }) {
		return "" // ManualSteps say what to do about those pools.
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

// stepToResolve returns a text such as "resolve the 2 errors below, starting with rollout/not-known at new.yaml:25".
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
