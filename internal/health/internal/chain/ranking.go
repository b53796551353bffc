package chain

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// MostInformative picks the one condition to quote from an object that has several abnormal ones. On a
// control plane Machine, for example, EtcdPodHealthy beats APIServerPodHealthy, which depends on it, and
// the summary Ready, which repeats both. The list must not be empty.
func MostInformative(abnormal conditions.List) tree.Condition {
	candidates := lists.Filter(abnormal, func(c tree.Condition) bool { return !repeatsSpecificCondition(c, abnormal) })
	return slices.MaxFunc(candidates, CompareConditions)
}

// repeatsSpecificCondition reports whether a summary such as Ready only quotes another condition.
func repeatsSpecificCondition(summary tree.Condition, abnormal conditions.List) bool {
	if isSpecific(summary) {
		return false
	}

	for _, c := range abnormal {
		if !isSpecific(c) || conditions.HasGenericReason(c) {
			continue
		}

		// A summary adds something only if it reports a failure and the repeated condition does not.
		addsSeverity := conditions.IsFailure(summary) && !conditions.IsFailure(c)
		if conditions.MessageQuotes(summary, c.Type) && !addsSeverity {
			return true
		}
	}
	return false
}

// preferences rank conditions. The first one that is true for only one of two conditions decides.
var preferences = []func(tree.Condition) bool{IsFailedPrerequisite, conditions.IsFailure, hasOwnMessage, isSpecific, tree.Condition.False, soundsAlarming}

// CompareConditions orders the abnormal conditions of one object by rank, the most informative last.
func CompareConditions(a, b tree.Condition) int {
	for _, preferred := range preferences {
		first := preferred(a)
		if first == preferred(b) {
			continue
		}
		if first {
			return 1
		}
		return -1
	}
	return cmp.Compare(significanceOf(a), significanceOf(b))
}

// IsFailedPrerequisite reports whether a condition is False, and the others of its object depend on it.
// Unknown does not count: etcd, for example, cannot be inspected while the API server is down.
func IsFailedPrerequisite(c tree.Condition) bool {
	return c.False() && provider.IsPrerequisiteCondition(c.Type)
}

// hasOwnMessage is false for a Machine's summary that merely quotes its NodeHealthy.
func hasOwnMessage(c tree.Condition) bool {
	return conditions.UsefulMessage(c) != "" && !conditions.MessageQuotes(c, "NodeHealthy")
}

// isSpecific is false for a summary of other conditions, such as Ready.
func isSpecific(c tree.Condition) bool { return c.Role() != conditions.Summary }

// soundsAlarming depends on a provider's wording, and so only breaks ties.
func soundsAlarming(c tree.Condition) bool {
	return strings.Contains(c.Reason, "Fail") || strings.Contains(c.Reason, "Error")
}
