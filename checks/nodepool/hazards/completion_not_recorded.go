package hazards

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

var completionNotRecorded = checks.Rule[*nodepool.Pool]{Meta: checks.Meta{
	ID: "nodepool/completion-not-recorded", Severity: checks.Warning,
	Title:  "All machines are updated, but the pool still records the old target",
	Why:    "This is normal for one reconcile. If it persists, the operator does not see the completion: it is paused or blocked, or it counts replicas differently.",
	Fix:    "Wait for the next reconcile, then check the pool's conditions and the operator's logs.",
	Source: "NodePool Rollout State Machine, Status Reconciliation",
	Fails: example("--assume hash=8d3fc104 --assume rolloutHash=9db67280 --assume rolloutHashWithoutVersion=38c2a3cd", samplePool+sampleWorkload,
		"dataSecretName: user-data-workers-c3481e6f", "dataSecretName: user-data-workers-8d3fc104"),
	Passes: example("", samplePool+sampleWorkload),
}, Check: func(p *nodepool.Pool, out *checks.Sink) {
	if !p.Automated || p.Ended() {
		return
	}
	old := unrecorded(p)
	switch {
	case p.Rollout.Complete == nodepool.Unknown || p.Rollout.Complete == "":
		out.Skip(lackWorkload(p))
	case p.Rollout.Complete == nodepool.Yes && p.Workload != nil && len(old) > 0:
		message := p.WorkloadName() + " is complete, but " + strings.Join(old, " and ") + "; if this persists after the next reconcile, the operator does not see the completion"
		if conditions.KubeletsDiffer(p.Workload.Object) {
			message += ": " + kubeletComparison
		}
		out.Report(finding(p, p.Object, p.Object.Get("metadata", "annotations", nodepool.AnnotationCompleted), message))
	}
}}

const kubeletComparison = "Cluster API v1.14 compares each kubelet's version with that of OpenShift, and so counts no machine as up to date"

// unrecorded lists what the pool records that is not what the workload runs.
func unrecorded(p *nodepool.Pool) []string {
	h, v := p.Evidence.Hashes, p.Evidence.Versions
	var out []string
	if h.Deployed.Set() && h.Completed.Known && h.Completed.Value != h.Deployed.Value {
		out = append(out, fmt.Sprintf("annotation %s says %q, not %q", nodepool.AnnotationCompleted, h.Completed.Value, h.Deployed.Value))
	}
	if v.Deployed.Set() && v.Completed.Known && v.Completed.Value != v.Deployed.Value {
		out = append(out, fmt.Sprintf("status.version says %q, not %q", v.Completed.Value, v.Deployed.Value))
	}
	return out
}
