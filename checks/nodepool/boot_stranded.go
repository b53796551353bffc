package nodepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// strandedMachine returns a Machine that needs the Secret although the pool now boots new machines from
// another one. The operator never writes such a Secret again.
func (secret bootstrapSecret) strandedMachine(p *Pool) (*model.Object, bool) {
	u := secret.reportedUser()
	poolUsesAnother := p.Workload != nil && p.Workload.Reference != secret.name
	return u.object, poolUsesAnother && u.needsSecret && u.object.GroupKind() == model.MachineKind
}

// isLeftToRollout reports whether only stranded Machines need the Secret, and a rolling update will remove them.
// A fault would hide why that rollout does not advance. KubeVirt's running machines need the Secret too.
func (secret bootstrapSecret) isLeftToRollout(p *Pool) bool {
	_, stranded := secret.strandedMachine(p)
	return stranded && p.hasRollingUpdate() && !p.Paused() && !p.isKubeVirt()
}

func (p *Pool) hasRollingUpdate() bool {
	return p.UpgradeType != "InPlace" && p.Workload != nil && !p.Workload.OnDelete
}

// strandedMachineRemedy advises a deletion only for the strategy OnDelete. In a rolling update, the old
// MachineSet would create another Machine with the same missing Secret.
func (p *Pool) strandedMachineRemedy(m *model.Object) string {
	const situation = "the pool now boots new machines from another Secret"
	switch {
	case p.Paused():
		return situation + ", but this Machine stays as it is during the pause, so remove spec.pausedUntil once the reason for the pause is over" + p.costOfResuming()
	case p.UpgradeType == "InPlace":
		return situation + ", and its MachineSet passes that Secret on to this Machine; if it does not, check that Cluster API's controller is running"
	case p.hasRollingUpdate():
		return situation + ", and the rollout removes this Machine; if it does not, check why the new machines do not become available"
	}

	if advice := health.AdviceAgainstDeleting(p.healthObjects(), m); advice != "" {
		return situation + ", which only a new Machine gets; " + advice
	}
	return situation + ", so delete this Machine if it still has no Node; in the management cluster: " +
		shell.Command("kubectl delete machine.cluster.x-k8s.io %s -n %s", m.Name, m.Namespace) + model.ContextFlag(p.Object)
}
