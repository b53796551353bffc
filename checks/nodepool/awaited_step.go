package nodepool

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
)

// awaitedOperatorStep returns what the operator must still do to start or finish a rollout, as the
// fault to report if that takes too long. It returns nil if the pool is not waiting for the operator.
func (p *Pool) awaitedOperatorStep() *health.Fault {
	if p.Workload != nil && p.WillWrite() == Yes {
		message := "the HyperShift operator has not written the change to " + p.WorkloadName()
		return &health.Fault{Step: health.OperatorReconcile, Condition: health.Condition{Message: message}}
	}
	if !p.awaitsCompletionRecord() {
		return nil
	}

	fault := &health.Fault{Step: health.RecordCompletion}
	fault.Condition.Message = "the HyperShift operator has not recorded that the rollout of " + p.WorkloadName() + " is complete"
	if p.KubeletsCountAsOutdated() { // a known incompatibility: see kubeletMismatchReason
		fault.Condition.Message += ": " + kubeletMismatchReason
		fault.Limit = health.CompletionLimit
		fault.Remedy = "the machines are up to date, so do not replace them; if the HyperShift operator is older than v0.1.87, upgrade it, because that release no longer reads this count"
	}
	return fault
}

// awaitsCompletionRecord reports whether the workload (the pool's MachineDeployment or MachineSet) has
// finished its rollout, while the NodePool still records the previous hash or version as completed.
func (p *Pool) awaitsCompletionRecord() bool {
	if p.Workload == nil || p.Rollout.Complete != Yes {
		return false
	}
	return len(describeOutdatedCompletionRecords(p)) > 0
}

// completionFaults returns a fault if the operator has not recorded a finished rollout. That is normal
// for one reconcile, so the fault is advisory: it is reported, but does not change the pool's health.
func completionFaults(p *Pool) []health.Fault {
	if !p.awaitsCompletionRecord() {
		return nil
	}

	message := "the rollout of " + p.WorkloadName() + " is complete, but the NodePool's " + strings.Join(describeOutdatedCompletionRecords(p), " and ") +
		". The HyperShift operator normally records the completion at its next reconcile"
	if p.KubeletsCountAsOutdated() {
		message += ", but before v0.1.87, a known bug can prevent that: " + kubeletMismatchReason
	}

	f := p.FindingAt(p.Object, p.Object.Get("metadata", "annotations", AnnotationCompleted), "", message)
	return []health.Fault{{Step: health.RecordCompletion, Object: p.Object, Advisory: true, Rule: "nodepool/completion-not-recorded", Finding: &f}}
}

const kubeletMismatchReason = "Cluster API v1.14 compares each kubelet's version with the pool's OpenShift version; the two never match, so Cluster API counts no machine as up to date"

// describeOutdatedCompletionRecords describes where the pool's completed hash and version differ from
// those of the workload.
func describeOutdatedCompletionRecords(p *Pool) []string {
	hashes := p.Evidence.Hashes
	versions := p.Evidence.Versions
	var out []string
	if knownToDiffer(hashes.Completed, hashes.Deployed) {
		out = append(out, fmt.Sprintf("annotation %s is still %q instead of %q", AnnotationCompleted, hashes.Completed.Value, hashes.Deployed.Value))
	}
	if knownToDiffer(versions.Completed, versions.Deployed) {
		out = append(out, fmt.Sprintf("status.version is still %q instead of %q", versions.Completed.Value, versions.Deployed.Value))
	}
	return out
}

func knownToDiffer(completed, deployed Fact) bool {
	if !deployed.Set() || !completed.Known {
		return false
	}
	return completed.Value != deployed.Value
}
