package text

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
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

// OnDeleteHold describes the wait of a pool with the strategy OnDelete. It has no advice until WithOnDeleteAdvice
// has seen the pool's Machines.
func OnDeleteHold(pool *model.Object) steps.Hold {
	return steps.Hold{
		Kind:      steps.HoldOnDelete,
		Object:    pool,
		Condition: tree.Condition{Reason: "OnDelete", Message: "with the strategy OnDelete, a machine is replaced only when you delete it"},
		Until:     "the outdated machines to be deleted",
	}
}

// WithOnDeleteAdvice returns a copy of the holds, in which an OnDeleteHold has its advice.
func WithOnDeleteAdvice(t *tree.Tree, holds []steps.Hold) []steps.Hold {
	holds = slices.Clone(holds)
	for i, hold := range holds {
		if hold.Kind != steps.HoldOnDelete || hold.Advice != "" {
			continue
		}
		namespace := cmp.Or(t.ClusterAPIPool, t.Pool).Namespace
		holds[i].Advice = cmp.Or(AdviceIfOutdatedMustStay(t), onDeleteReplaces+"; delete "+oneAtATime+"; in the management cluster: "+
			shell.Command("kubectl delete machine -n %s NAME", namespace)+model.ContextFlag(t.Pool.Object))
	}
	return holds
}

const (
	onDeleteReplaces = "each old machine is replaced when you delete it"
	oneAtATime       = "one at a time, while the others are available and after saving its local data"
)

// AdviceIfOutdatedMustStay returns the advice for a pool with the strategy OnDelete, or "" if the user may delete
// any of its outdated Machines.
func AdviceIfOutdatedMustStay(t *tree.Tree) string {
	outdated := lists.Filter(t.Machines, func(m *tree.Object) bool { return !m.UpToDate && !m.Deleting })
	if len(outdated) == 0 {
		outdated = []*tree.Object{t.Pool} // It stands for the Machines that the input lacks.
	}

	mustStay := func(m *tree.Object) bool { return !cause.DecideDeletion(t, m).AllowsDeletion() }
	first := slices.IndexFunc(outdated, mustStay)
	if first < 0 {
		return ""
	}

	decision := cause.DecideDeletion(t, outdated[first])
	if decision == cause.EtcdMayNeedMember || decision == cause.EtcdNeedsMember {
		return poolspec.OnDeleteAdviceForMembers
	}

	advice := onDeleteReplaces + ", but " + WhyNotToDelete(t, outdated[first], decision)
	if others := lists.FilterMap(outdated, func(m *tree.Object) (string, bool) { return m.Name, !mustStay(m) }); len(others) > 0 {
		advice += "; delete only " + strings.Join(others[:min(len(others), maxDeletedMachines)], ", ") + " for now, " + oneAtATime
	}
	return advice
}
