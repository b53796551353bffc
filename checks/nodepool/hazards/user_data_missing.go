package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/internal/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var userDataMissing = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/user-data-missing", Severity: model.Error,
	Title: "A Machine, MachineSet or MachineDeployment references a user data Secret that does not exist",
	Why: "A HyperShift machine boots from the user data Secret that its field dataSecretName names, so new machines cannot start without that Secret. " +
		"The KubeVirt provider also needs the Secret to reconcile a running machine. " +
		"If all machines that reference the Secret already have an instance (on KubeVirt, a Node), the finding does not affect the pool's health. " +
		"Except on KubeVirt, there is no finding for an outdated Machine that a rolling update is going to remove. " +
		"On KubeVirt, the finding is only a warning while a rollout replaces these machines.",
	Fix:    fix.UserDataMissing,
	Source: "NodePool Rollout State Machine, cleanupOutdated(); Secret Janitor",
	CEL:    celDeleted("user-data"),
	Fails:  example("", sampleSettled, "dataSecretName: user-data-workers-c3481e6f", "dataSecretName: user-data-workers-7419af7f"),
	Passes: example("", sampleSettled),
}, Check: unlessDeletingOrUnsupported(func(p *nodepool.Pool, out *model.Sink) {
	reportFaults(p, out, "nodepool/user-data-missing", missingSecrets)
	if p.ManagesMachines && !p.Has.Machines {
		out.Skip(missingMachines(p))
	}
})}
