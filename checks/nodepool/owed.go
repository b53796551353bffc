package nodepool

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
)

// owed is what the operator has to do before a rollout begins or ends, nil while it runs.
func (p *Pool) owed() *health.Fault {
	if p.Workload != nil && p.WillWrite() == Yes {
		message := "the operator has not written the change to " + p.WorkloadName()
		return &health.Fault{Step: health.OperatorPass, Condition: health.Condition{Message: message}}
	}
	if !p.awaitsRecord() {
		return nil
	}

	owed := &health.Fault{Step: health.RecordCompletion}
	owed.Condition.Message = "the operator has not recorded that the rollout of " + p.WorkloadName() + " is complete"
	if conditions.KubeletsDiffer(p.Workload.Object) {
		owed.Condition.Message += ": " + kubeletComparison
		owed.Limit = health.CompletionLimit
		owed.Remedy = "the machines are up to date, so do not replace them; the operator and the hosted cluster's Cluster API need releases that work together"
	}
	return owed
}

// awaitsRecord reports whether the workload is complete, while the pool still records the old target.
func (p *Pool) awaitsRecord() bool {
	if p.Workload == nil || p.Rollout.Complete != Yes {
		return false
	}
	return len(unrecorded(p)) > 0
}

// completionFaults have the finding about that. It is normal for one reconcile, so it changes no health.
func completionFaults(p *Pool) []health.Fault {
	if !p.awaitsRecord() {
		return nil
	}

	message := p.WorkloadName() + " is complete, but " + strings.Join(unrecorded(p), " and ") +
		"; if this persists after the next reconcile, the operator does not see the completion"
	if conditions.KubeletsDiffer(p.Workload.Object) {
		message += ": " + kubeletComparison
	}

	f := p.findingAt(p.Object, p.Object.Get("metadata", "annotations", AnnotationCompleted), "", message)
	return []health.Fault{{Step: health.RecordCompletion, Object: p.Object, Advisory: true, Rule: "nodepool/completion-not-recorded", Finding: &f}}
}

const kubeletComparison = "Cluster API v1.14 compares each kubelet's version with that of OpenShift, and so counts no machine as up to date"

// unrecorded lists what the pool records that is not what the workload runs.
func unrecorded(p *Pool) []string {
	h := p.Evidence.Hashes
	v := p.Evidence.Versions
	var out []string
	if recordsAnother(h.Completed, h.Deployed) {
		out = append(out, fmt.Sprintf("annotation %s says %q, not %q", AnnotationCompleted, h.Completed.Value, h.Deployed.Value))
	}
	if recordsAnother(v.Completed, v.Deployed) {
		out = append(out, fmt.Sprintf("status.version says %q, not %q", v.Completed.Value, v.Deployed.Value))
	}
	return out
}

// recordsAnother reports whether what is recorded as completed is known to differ from what is deployed.
func recordsAnother(completed, deployed Fact) bool {
	if !deployed.Set() || !completed.Known {
		return false
	}
	return completed.Value != deployed.Value
}
