package text

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// Hold describes a step at which the pool waits by design.
func Hold(t *tree.Tree, unmet steps.Unmet) steps.Hold {
	hold := steps.Hold{Kind: unmet.Hold(), Object: unmet.Object.Object, Condition: unmet.Condition}

	if unmet.Hold() == steps.HoldOthersFirst {
		hold.Until = "the control plane"
		hold.Advice = "the pool continues when the control plane is stable"
		return hold
	}

	hold.Condition.Reason = cmp.Or(unmet.Condition.Reason, "Paused")
	hold.Until = "the pause of " + unmet.Object.Subject() + " to end"
	hold.Advice = StepAdvice(t, unmet)
	return hold
}

// OnDeleteHold describes the wait of a pool with the strategy OnDelete. namespace is that of its Machines.
func OnDeleteHold(pool *model.Object, namespace string) steps.Hold {
	advice := "each old machine is replaced when you delete it; delete one at a time, while the others are available and after saving its local data; in the management cluster: " +
		shell.Command("kubectl delete machine -n %s NAME", namespace) + model.ContextFlag(pool)
	if poolspec.HasMembers(pool) { // Only a KubeadmControlPlane can prove a member spare, and it has no such strategy.
		advice = "the input does not show that etcd can spare a member, so replace the old machines one at a time by your provider's procedure, " +
			"or change the strategy to RollingUpdate, which replaces them all"
	}

	return steps.Hold{
		Kind:      steps.HoldOnDelete,
		Object:    pool,
		Condition: tree.Condition{Reason: "OnDelete", Message: "with the strategy OnDelete, a machine is replaced only when you delete it"},
		Until:     "the outdated machines to be deleted",
		Advice:    advice,
	}
}
