package drain

import (
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/budgetoperator"
)

// OperatorSummary describes an entry of operators.yaml for the manual.
type OperatorSummary struct {
	Name, Until, Fix string
	// BlockedIf says when it never releases its budget. It is empty if pods cannot show that.
	BlockedIf string
}

// OperatorSummaries lists the operators that release their own budgets.
func OperatorSummaries() []OperatorSummary {
	var summaries []OperatorSummary
	for _, op := range budgetoperator.All() {
		summaries = append(summaries, OperatorSummary{Name: op.Name, Until: op.Until, Fix: op.Fix, BlockedIf: blockedIf(op)})
	}
	return summaries
}

// blockedIf describes the cases of missingToAllowEviction.
func blockedIf(op *budgetoperator.Operator) string {
	switch {
	case op.Standby != nil:
		return "the database has no ready replica on a schedulable Node"
	case op.Helper != nil:
		return "the " + op.Helper.Name + " is not running in the cluster"
	case op.Roles != nil:
		names := strings.Join(slices.Sorted(maps.Keys(op.Roles.Pods)), ", ")
		return "the PodDisruptionBudget `" + op.Roles.Budget.Name + "` covers several pods, but one of the node roles (" + names + ") has only a single pod"
	}
	return ""
}
