package machinepool

import (
	"slices"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolApplyFails() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/apply-fails", Severity: model.Warning,
			Title: "The module fails in a situation that the contract allows",
			Why: "The controller may pass a null version, any labels and any valid autoscaling range, and it refreshes while instances start and " +
				"stop. If an expression fails then, the pool gets no new token and its new Nodes stay unschedulable.",
			Fix:    "Guard the expression. A module may reject autoscaling, labels or a payload format with a precondition, but not a valid version.",
			Source: "CAPTF MachinePool role, Inputs",
			Fails:  model.Example{Args: lint, Files: awsPool(`try(split("+", var.kubernetes_version)[0], "latest")`, `split("+", var.kubernetes_version)[0]`)},
		},
		Check: checkApplyFails,
	}
}

func checkApplyFails(in *Input, out *model.Sink) {
	t := in.trials()
	if t.evaluator.Exhausted() {
		out.Skip(model.NotEvaluated{
			ID: "unknown-value", Because: "the module is too large to be tried with the contract's inputs",
			How: "try it with terraform test",
		})
	}

	// These topics have rules of their own.
	told := map[hcl.Range]bool{}
	for _, s := range about(t.all, zeroReplicas, noDomains, suffixedVersion) {
		for _, f := range t.faults(s) {
			told[f.At] = true
		}
	}

	// A failure for another release or format is how a module says which ones it supports.
	for _, s := range about(t.all, nullVersion, otherSize, autoscaled, otherDomains, someLabels, restrictedLabel, refreshed) {
		for _, f := range t.faults(s) {
			if !told[f.At] && !t.excused(s, f) {
				told[f.At] = true
				out.Report(cure(s.failed(f), "make the module work in this situation", nil))
			}
		}
	}

	// Most pools have no labels, so that input is not made up.
	if labelled := about(t.accepted, someLabels); len(labelled) > 0 {
		for _, f := range t.usual.Failures() {
			if f.Cause == trial.Broken && !labelled[0].failsAt(f.At) {
				unlabelled := situation{with: "node_labels = {}"}
				out.Report(cure(unlabelled.failed(f), "make the module work in this situation", nil))
			}
		}
	}
}

func (s *situation) failsAt(at hcl.Range) bool {
	return slices.ContainsFunc(s.Failures(), func(f trial.Failure) bool { return f.At == at && f.Cause != trial.Undecided })
}

// excused reports a failure that says nothing about the topic of its situation.
func (t *trials) excused(s *situation, f trial.Failure) bool {
	switch {
	case s.topic == otherDomains:
		return f.Configurable() // a table by zone may lack a made-up one
	case s.topic == refreshed && f.Cause == trial.Rejected:
		return slices.ContainsFunc(about(t.all, autoscaled, zeroReplicas), func(other *situation) bool { return other.failsAt(f.At) })
	}
	return false
}
