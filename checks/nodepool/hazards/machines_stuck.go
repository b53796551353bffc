package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var machinesStuck = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/machines-stuck", Severity: model.Warning,
	Title: "Machines of a NodePool are not created, do not join, are unhealthy or do not finish deleting",
	Why: "A NodePool that rolls or scales waits for each of its Machines, so one Machine can block the whole pool. " +
		"For example, the Machine may be paused, lack an instance or a healthy node, or wait for remediation, for a volume to detach or for a deletion hook. " +
		"A MachineSet whose preflight check fails blocks the pool too.",
	Fix:    "Fix the cause that the message quotes. The controllers then continue automatically.",
	Source: "Cluster API conditions of Machines and MachineSets, in both API versions",
	Fails: example("", sampleSettled+"---\n"+machineList+machineItem("workers-1", "user-data-workers-c3481e6f",
		"  status: {conditions: [{type: InfrastructureReady, status: \"False\", message: quota exceeded}]}\n")),
	Passes: example("", sampleSettled),
}, Check: unlessDeletingOrUnsupported(func(p *nodepool.Pool, out *model.Sink) {
	var blockers []model.Related
	for _, b := range p.Health().Blockers {
		if !b.IsDrain() {
			blockers = append(blockers, relatedAt(b.Object, b.At, b.Subject(), nodepool.Describe(b)))
		}
	}

	if len(blockers) > 0 {
		out.Report(model.Finding{
			Object: p.Object.Ref(), Position: blockers[0].Position, Message: blockers[0].Subject + " " + blockers[0].Message,
			Related: append(blockers[1:], p.Health().Symptoms()...),
		})
	}
})}
