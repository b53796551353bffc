package text

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/budgetoperator"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

// adviceForDrain returns the advice for a drain's obstacle, or "" if its message names none.
func adviceForDrain(d conditions.Drain) string {
	switch d.Obstacle {
	case conditions.OverlappingBudgets:
		return "the API server never evicts a pod that two PodDisruptionBudgets select: delete one of the budgets that no operator manages and no other pod needs, or narrow its selector" + timeoutHint
	case conditions.BudgetRefuses:
		return adviceForBudget(d) + timeoutHint
	case conditions.EvictionFails:
		return "fix the error of the eviction: check the admission webhooks for pods/eviction, and the workload cluster's API server" + timeoutHint
	case conditions.PodsMustComplete:
		return "the drain waits for pods to complete, as their label cluster.x-k8s.io/drain or a MachineDrainRule asks: let them finish, or delete those pods if their work can be repeated" + timeoutHint
	case conditions.PodsTerminate:
		return "the drain continues once the node's pods are gone: check why the remaining pods do not terminate" + timeoutHint
	default:
		return ""
	}
}

func adviceForBudget(d conditions.Drain) string {
	relax := strings.TrimSpace("relax the PodDisruptionBudget "+d.Budget) + " if its application can spare a pod"
	switch op := budgetoperator.ByBudgetName(d.Budget); {
	case op != nil:
		return "the budget allows no eviction until " + op.Name + " " + op.Until + ": " + op.Fix
	case d.BudgetCannotCount():
		return "the PodDisruptionBudget cannot count pods without an owner, or those of a Job: set the budget's minAvailable to a number, or take those pods out of its selector"
	case d.BudgetLacksPods():
		return "repair the budget's pods that are not ready, or " + relax + "; with unhealthyPodEvictionPolicy: AlwaysAllow, the budget allows unready pods to be evicted"
	}
	return "the drain continues once the pods can be evicted: add replicas or " + relax
}

func summarizeDrain(d conditions.Drain, machine string) CauseSummary {
	pod := "a pod"
	if d.Pod != "" {
		pod = "pod " + d.Namespace + "/" + d.Pod
	}

	switch d.Obstacle {
	case conditions.OverlappingBudgets:
		return CauseSummary{Sentence: "several PodDisruptionBudgets select " + pod + ", which blocks the drain of " + machine, Brief: "overlapping budgets block a drain"}
	case conditions.BudgetRefuses:
		return summarizeBudget(d, machine)
	case conditions.EvictionFails:
		return CauseSummary{Sentence: "the eviction of " + pod + " fails, which blocks the drain of " + machine, Brief: "cannot evict " + pod}
	case conditions.PodsMustComplete:
		return CauseSummary{Sentence: "the drain of " + machine + " waits for " + pod + " to complete", Brief: "a drain waits for " + pod}
	case conditions.PodsTerminate:
		return CauseSummary{Sentence: "the drain of " + machine + " waits for " + pod + " to terminate", Brief: "a drain waits for " + pod}
	default:
		return CauseSummary{}
	}
}

func summarizeBudget(d conditions.Drain, machine string) CauseSummary {
	if d.Budget == "" {
		return CauseSummary{Sentence: "a PodDisruptionBudget blocks the drain of " + machine, Brief: "a budget blocks a drain"}
	}

	budget := strings.TrimPrefix(d.Namespace+"/"+d.Budget, "/")
	sentence := "PodDisruptionBudget " + budget + " blocks the drain of " + machine
	switch {
	case !d.HasPodCounts:
		// The message gives no numbers.
	case d.BudgetCannotCount():
		sentence += ": the budget cannot tell how many pods there should be"
	case d.Healthy == 0:
		sentence += ": none of the budget's pods is healthy"
	default:
		sentence += fmt.Sprintf(": the budget needs %s and has %d", plural.Count(d.Needed, "healthy pod"), d.Healthy)
	}
	return CauseSummary{Sentence: sentence, Brief: "budget " + budget + " blocks a drain"}
}

// DrainFix appends the hint about the drain timeout to a fix, if the step is a drain.
func DrainFix(t *tree.Tree, unmet steps.Unmet, fix string, protectsData bool) string {
	if unmet.Step != steps.Drain {
		return fix // the timeout is that of Cluster API's drain
	}
	return fix + adviceOnTimeout(t, unmet, protectsData || namesOperatorBudget(unmet))
}

// adviceOnTimeout continues the advice for a drain or a volume detachment. protectsData is true if an operator
// holds the drain: Longhorn, for example, does so while the Node has the last replica of a volume.
func adviceOnTimeout(t *tree.Tree, unmet steps.Unmet, protectsData bool) string {
	field := timeoutField(t, steps.TimeoutFieldByStep[unmet.Step])
	expiry := "; otherwise the timeout ends the wait at " + unmet.TimeoutAt.UTC().Format(time.RFC3339)
	const volumeRisk = "some providers delete the volumes that are still attached when they delete the instance"
	switch {
	case unmet.Step == steps.DetachVolumes && unmet.AwaitsTimeout():
		return expiry + ", and " + volumeRisk + ": to prevent that, raise " + field
	case unmet.Step == steps.DetachVolumes:
		return "; " + volumeRisk + ", so back them up before you limit the wait with " + field
	case protectsData && unmet.AwaitsTimeout():
		return expiry + ", which can lose data that an operator protects: to prevent that, raise " + field
	case protectsData:
		return "; do not cut the drain short, because that can lose data that an operator protects"
	case unmet.AwaitsTimeout():
		return expiry
	}
	return "; to limit the wait, set " + field + ", but only if stopping the node's pods loses no data"
}

// namesOperatorBudget reads every item of a drain's message, because a timeout overrides all its budgets.
func namesOperatorBudget(unmet steps.Unmet) bool {
	return slices.ContainsFunc(strings.Split(unmet.Condition.Message, "* "), func(item string) bool {
		return budgetoperator.ByBudgetName(conditions.ParseDrainMessage(item).Budget) != nil
	})
}
