package text

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

// adviceForDrain returns the advice for a drain's obstacle, or "" if its message names none.
func adviceForDrain(d conditions.Drain) string {
	switch d.Obstacle {
	case conditions.OverlappingBudgets:
		return "the API server never evicts a pod that two PodDisruptionBudgets select: delete one of the budgets, or narrow its selector" + timeoutHint
	case conditions.BudgetRefuses:
		return adviceForBudget(d) + timeoutHint
	case conditions.EvictionFails:
		return "fix the error of the eviction: check the admission webhooks for pods/eviction, and the workload cluster's API server" + timeoutHint
	case conditions.PodsMustComplete:
		return "the drain waits for pods to complete, as their label cluster.x-k8s.io/drain or a MachineDrainRule asks: let them finish, or delete them" + timeoutHint
	case conditions.PodsTerminate:
		return "the drain continues once the node's pods are gone: check why the remaining pods do not terminate" + timeoutHint
	default:
		return ""
	}
}

func adviceForBudget(d conditions.Drain) string {
	switch {
	case d.BudgetCannotCount():
		return "the PodDisruptionBudget cannot count pods without an owner, or those of a Job: set the budget's minAvailable to a number, or take those pods out of its selector"
	case d.BudgetLacksPods():
		return "repair the budget's pods that are not ready, or relax the PodDisruptionBudget; with unhealthyPodEvictionPolicy: AlwaysAllow, the budget allows unready pods to be evicted"
	}
	return "the drain continues once the pods can be evicted: add replicas or relax the PodDisruptionBudget"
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
func DrainFix(t *tree.Tree, unmet steps.Unmet, fix string) string {
	if unmet.Step != steps.Drain {
		return fix // the timeout is that of Cluster API's drain
	}
	return fix + expandPlaceholders(t, unmet, timeoutHint)
}
