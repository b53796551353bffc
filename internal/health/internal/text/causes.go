package text

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A pool that is not healthy has an unmet step, such as creating an instance or draining a Node. A chain of
// conditions leads from there to the root cause, and each chain.Link is one condition of one object. This file
// recognizes causes that need more specific text and advice than the default for their step.

// refineStepByCause narrows a general step, such as "too few machines are ready", if its root cause shows
// more. In v1beta1, a pool copies the reason of a Machine, as in "InstanceProvisionFailed @ Machine/m".
// That makes the step CreateInstance, and the reason "Draining" makes it Drain. The condition that link
// quotes then becomes the step's own.
func refineStepByCause(t *tree.Tree, unmet steps.Unmet, link chain.Link) steps.Unmet {
	switch {
	case repeatsInstanceFailure(t, unmet, link):
		unmet.Step = steps.CreateInstance
	case unmet.Step == steps.ReachDesiredReplicas && conditions.AllReasonsAreDrains(tree.Condition{Reason: link.Reason}):
		unmet.Step = steps.Drain
	default:
		return unmet
	}

	unmet.Condition = t.ObjectFor(link.Object).Condition(link.Type)
	unmet.Causes = nil
	return unmet
}

// lacksNetwork reports whether a Node has registered, and waits for its network plugin.
func lacksNetwork(unmet steps.Unmet) bool {
	if steps.IsDeletion(unmet.Step) || unmet.IsTerminalFailure {
		return false
	}
	return conditions.LacksNetwork(unmet.RootCause().Message)
}

func repairNetwork(t *tree.Tree) string {
	if t.IsNodePool() {
		return "check the network operator, and the pods of the network plugin (CNI) on the Node; in the hosted cluster: kubectl get pods -A -o wide" + nodePlaceholder
	}
	return "install the network plugin (CNI), or find out why its pod does not run on the Node; in the workload cluster: kubectl get pods -A -o wide" + nodePlaceholder
}

// lacksAgent reports whether the Agent provider finds no host. It searches the message too, because a pool's
// condition quotes the reasons of its Machines there.
func lacksAgent(unmet steps.Unmet) bool {
	return strings.Contains(unmet.RootCause().Text(), "NoSuitableAgents")
}

// neverRetried reports whether the provider has given up an instance, although its Machine does not say so.
func neverRetried(t *tree.Tree, unmet steps.Unmet) bool {
	if unmet.Step != steps.CreateInstance || t.ProviderReplacesInstances() {
		return false
	}

	for _, part := range unmet.Object.Infrastructure.Subtree() {
		if _, failed := conditions.TerminalFailure(part.Object); failed {
			return true
		}
	}
	reason, _, _ := strings.Cut(unmet.RootCause().Reason, " @ ") // v1beta1 writes "Reason @ Machine/name"
	return provider.IsTerminalReason(t.InstanceReference(unmet.Object).Kind, reason)
}

// repeatsInstanceFailure reports whether the cause is a condition of the pool that only copies the failure of a
// Machine's instance.
func repeatsInstanceFailure(t *tree.Tree, unmet steps.Unmet, link chain.Link) bool {
	causeIsOnPoolItself := t.IsPoolLevel(unmet.Object) && link.Object == unmet.Object.Object
	if !causeIsOnPoolItself {
		return false
	}

	c := unmet.Object.Condition(link.Type)
	return conditions.QuotesMachine(c) && conditions.NamesInstanceFailure(c)
}

// instanceIsLost reports whether the instance of a Machine was stopped or deleted outside Cluster API.
// The provider of a MachinePool replaces such an instance by itself.
func instanceIsLost(t *tree.Tree, unmet steps.Unmet) bool {
	if unmet.Step != steps.CreateInstance || t.ProviderReplacesInstances() {
		return false
	}
	return conditions.NamesLostInstance(unmet.RootCause().Reason) || conditions.NamesLostInstance(unmet.Condition.Reason)
}

func replaceLostInstance(t *tree.Tree, unmet steps.Unmet) string {
	replace := "the instance was stopped or deleted at the provider: find out the reason at the provider" + clauseToReplaceMachine(t, unmet)

	switch checks := t.HealthChecksOf(unmet.Object); {
	case !cause.DecideDeletion(t, unmet.Object).AllowsDeletion():
		return replace // A health check would delete the Machine too.
	case len(checks) > 0:
		return replace + "; " + kindAndName(checks[0].Object) + " has not replaced the Machine"
	case t.IsNodePool():
		return replace + "; spec.management.autoRepair can replace such Machines automatically"
	}
	return replace + "; a MachineHealthCheck can replace such Machines automatically"
}

// apiServerNeverAnswered reports whether the status of a control plane, whose Machines are not in the
// input, shows that its first machine has not come up.
func apiServerNeverAnswered(t *tree.Tree, unmet steps.Unmet) bool {
	if t.Manager != tree.ManagedByControlPlane || len(t.Machines) > 0 {
		return false
	}

	if lacksNodesByPoolStatus(t, unmet) {
		return slices.ContainsFunc(t.Pool.AbnormalConditions(), conditions.AwaitsInitialization)
	}
	statusCountsMachines := t.Counts.Total != nil && *t.Counts.Total > 0
	blamedCondition := t.Pool.Condition(unmet.RootCause().Type)
	return statusCountsMachines && conditions.AwaitsInitialization(blamedCondition)
}

// lacksNodesByPoolStatus reports whether the pool's status shows unready machines, and nothing shows why.
func lacksNodesByPoolStatus(t *tree.Tree, unmet steps.Unmet) bool {
	if len(t.Machines) > 0 || len(unmet.Causes) > 0 { // There is better evidence.
		return false
	}
	if unmet.Step == steps.ReachDesiredReplicas {
		return tree.KnownGreater(t.Counts.Total, t.Counts.Available)
	}
	return unmet.Step == steps.JoinNode
}

// bootFailed reports whether the provider has started the instance, and its bootstrap script does not succeed.
func bootFailed(unmet steps.Unmet) bool {
	if unmet.Step != steps.CreateInstance && unmet.Step != steps.JoinNode {
		return false
	}

	link := unmet.RootCause()
	if link.Reason == "BootstrapFailed" {
		return true
	}
	return provider.IsBootCondition(link.Type) && !strings.HasPrefix(link.Reason, "WaitingFor")
}

// NamesQuota reports whether a provider's message blames a quota. That selects the advice and the
// reason in blockedBy, never the health or the cause.
func NamesQuota(message string) bool {
	// Skip words with hyphens or slashes: they are object names and paths.
	words := lists.Filter(strings.Fields(strings.ToLower(message)), func(word string) bool { return !strings.ContainsAny(word, "-/") })
	joined := strings.Join(words, "") // so that "rate limit" and "RateLimit" look the same

	switch {
	case strings.Contains(joined, "quota"):
		return true
	case strings.Contains(joined, "ratelimit"):
		return false
	}
	return strings.Contains(joined, "exceed") && strings.Contains(joined, "limit")
}
