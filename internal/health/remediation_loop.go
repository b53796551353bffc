package health

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var loopRule = model.Rule[*Report]{Meta: model.Meta{
	ID: "rollout/remediation-loop", Severity: model.Warning,
	Title: "New machines are replaced before they join",
	Why: "A MachineHealthCheck deletes a machine that has no node when the startup timeout ends. " +
		"If every replacement fails in the same way, the pool never recovers, but always looks as if a new machine were just booting. " +
		"This rule suspects such a loop if a machine was created an hour or more after the pool began to wait for a node.",
	Fix:    "If the newest machine has no instance, read the logs of its provider. Otherwise read its console and bootstrap logs before it is deleted. If the machines only boot slowly, raise the nodeStartupTimeout of the MachineHealthCheck to give them more time. If you have just replaced the machine yourself, wait for it to join.",
	Source: "Creation times of Machines and MachineSets; annotation controlplane.cluster.x-k8s.io/remediation-for",
	Fails: example("availableReplicas: 1", "availableReplicas: 0", "2026-03-02T08:00", "2026-09-20T10:25", "  nodeRef: {name: node-0}\n", "",
		"conditions: []", `conditions: [{type: Available, status: "False", lastTransitionTime: "2026-09-20T07:00:00Z"}]`),
	Passes: example(),
}, Check: reportFirstOfKind(steps.Looping)}
