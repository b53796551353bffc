package nodepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// strandedMachine returns a Machine that needs the Secret although the pool now boots new machines from
// another one. The operator never writes such a Secret again.
func (secret bootstrapSecret) strandedMachine(p *Pool) (*model.Object, bool) {
	u := secret.reportedUser()
	poolUsesAnother := p.Workload != nil && p.Workload.Reference != secret.name
	return u.object, poolUsesAnother && u.needsSecret && u.object.GroupKind() == machineKind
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

	if advice := p.adviceAgainstDeleting(m); advice != "" {
		return situation + ", which only a new Machine gets; " + advice
	}
	return situation + ", so delete this Machine if it still has no Node; in the management cluster: " +
		shell.Command("kubectl delete machine.cluster.x-k8s.io %s -n %s", m.Name, m.Namespace) + model.ContextFlag(p.Object)
}

// adviceAgainstDeleting says why one of the Machines must stay, or returns "" if advice may delete them all.
func (p *Pool) adviceAgainstDeleting(machines ...*model.Object) string {
	for _, m := range machines {
		if reason := p.whyMachineMustStay(m); reason != "" {
			return "delete no Machine while " + reason
		}
	}
	return ""
}

func (p *Pool) whyMachineMustStay(m *model.Object) string {
	cluster, _ := p.Snapshot.Get(model.ClusterKind, m.Namespace, m.Find("spec", "clusterName").Text())
	_, isExempt := m.Annotation(wellknown.SkipRemediationAnnotation)
	isMember := slices.ContainsFunc([]string{"cluster.x-k8s.io/control-plane", "rke.cattle.io/etcd-role"}, func(key string) bool {
		_, hasLabel := m.Label(key)
		return hasLabel
	})

	switch {
	case isExempt:
		return "Machine " + m.Name + " has the annotation " + wellknown.SkipRemediationAnnotation
	case isMember:
		return "Machine " + m.Name + " has the label of a control plane"
	case poolspec.OwnPause(m).Active():
		return "Machine " + m.Name + " is paused"
	case p.Paused(), poolspec.ClusterPause(cluster).Active(), p.Workload != nil && poolspec.OwnPause(p.Workload.Object).Active():
		return "the pool or its cluster is paused"
	case cluster != nil && conditions.Of(cluster).Get("RemoteConnectionProbe").False():
		return "the hosted cluster is unreachable"
	case p.UpgradeType == "InPlace" && p.Rollout.Active == Yes:
		return "the pool is being updated in place"
	}
	return ""
}
