package machinepool

import (
	"slices"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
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
				out.Report(cure(s.failed(f), failureAdvice(s.topic, f.Cause), nil))
			}
		}
	}

	in.checkValidVersion(out)

	// Most pools have no labels, so that input is not made up.
	if labelled := about(t.accepted, someLabels); len(labelled) > 0 {
		for _, f := range t.usual.Failures() {
			if f.Cause == trial.Broken && !labelled[0].failsAt(f.At) {
				unlabelled := situation{with: "node_labels = {}"}
				out.Report(cure(unlabelled.failed(f), failureAdvice(someLabels, f.Cause), nil))
			}
		}
	}
}

func failureAdvice(t topic, cause trial.Cause) string {
	switch {
	case t == nullVersion && cause == trial.Rejected:
		return "begin the condition with var.kubernetes_version == null ||"
	case t == nullVersion:
		return "give the expression a fallback for a null version, with try() or coalesce()"
	case cause == trial.Rejected:
		return "remove the condition, and report such a pool as not healthy instead"
	case t == refreshed:
		return "give the expression a fallback, with try() or lookup(): instances come and go, in any state"
	case t == autoscaled:
		return "make the expression depend on var.autoscaling.enabled, and allow limits of 0"
	case t == otherSize, t == otherDomains:
		return "loop over the list, or index it with element(), which wraps around"
	}
	return "loop over var.node_labels, or use lookup() with a default: a pool may have any labels or none"
}

// checkValidVersion looks for a condition that no version meets. One that accepts any says which releases
// the module supports.
func (in *Input) checkValidVersion(out *model.Sink) {
	t := in.trials()
	f := t.obstacle(t.usual)
	if f == nil || !t.usual.DependsOnlyOn(*f, contract.Version) {
		return
	}

	for minor := 16; minor <= 50; minor++ {
		for _, patch := range []int{0, t.patch, 30} {
			for _, suffix := range []string{"", "+rke2r1", "+k3s1"} {
				s := withVersion(otherVersion, minor, patch, suffix)
				t.start(s)
				if !s.failsAt(f.At) {
					return
				}
			}
		}
	}

	valid := withVersion(usualPool, t.minor, t.patch, "")
	valid.with += " or any other release"
	out.Report(cure(valid.failed(*f), "let the condition accept versions as the controller passes them: v1.31.4 or v1.31.4+rke2r1", nil))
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
