package drain

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Cause is a kind of obstacle.
type Cause string

// The causes.
const (
	BudgetNeedsAll   Cause = "BudgetNeedsAll"
	BudgetCountsNone Cause = "BudgetCountsNone"
	BudgetNotSynced  Cause = "BudgetNotSynced"
	BudgetUsedUp     Cause = "BudgetUsedUp"
	BudgetsOverlap   Cause = "BudgetsOverlap"
	PodsLost         Cause = "PodsLost"
	NoRoom           Cause = "NoRoom"
	HeldByOperator   Cause = "HeldByOperator"
	PodAwaited       Cause = "PodAwaited"
	PodReturns       Cause = "PodReturns"
	PodOverdue       Cause = "PodOverdue"
	Finalizer        Cause = "Finalizer"
	NodeNotReady     Cause = "NodeNotReady"
)

// Outlook says how likely an obstacle is to stop a drain.
type Outlook int

// The outlooks, the worst first.
const (
	// Blocked drains cannot finish until a person acts.
	Blocked Outlook = iota
	// TimesOut is a blocked drain that the plan's timeout ends.
	TimesOut
	// DependsOnMachine is a blocked drain of a Node that may stay.
	DependsOnMachine
	// AtRisk drains would hang now, or depend on an operator or on the order of Nodes.
	AtRisk
)

// Obstacle is one reason why a drain does not finish.
type Obstacle struct {
	Cause   Cause
	Outlook Outlook
	// Subject identifies the obstacle by names that outlast its pods, such as "PodDisruptionBudget/billing/ledger".
	Subject string
	// Reason is a clause that names the objects, and Fix says what to do.
	Reason string
	Fix    string
	// Pods are those that stay on the drained Nodes.
	Pods    []*workloadcluster.Pod
	Budgets []*workloadcluster.Budget
	// Unhealthy are the pods that use up the budget, on any Node.
	Unhealthy []*workloadcluster.Pod
	// KeepsVolume is one of the Pods whose attached volume blocks the Machine's deletion after the
	// drain timeout, or nil.
	KeepsVolume *workloadcluster.Pod
}

// NodeNames lists the Nodes whose drain the obstacle stops.
func (o *Obstacle) NodeNames() []string {
	names := make([]string, len(o.Pods))
	for i, p := range o.Pods {
		names[i] = p.NodeName
	}
	return lists.SortedUnique(names)
}

// mergeByCause keeps the worst obstacle of each cause and subject, with the pods of all.
func mergeByCause(obstacles []Obstacle) []Obstacle {
	var joined []Obstacle
	indexByKey := map[string]int{}
	for _, o := range obstacles {
		key := string(o.Cause) + " " + o.Subject
		index, seen := indexByKey[key]
		if !seen {
			indexByKey[key] = len(joined)
			o.Pods = slices.Clone(o.Pods)
			joined = append(joined, o)
			continue
		}

		first := &joined[index]
		first.Pods = append(first.Pods, o.Pods...)
		if o.Outlook < first.Outlook {
			o.Pods = first.Pods
			*first = o
		}
	}
	return joined
}

// workloadSubject is the subject of an obstacle that comes from a pod's template.
func workloadSubject(p *pod) string {
	workload := p.Workload()
	return workload.Kind + "/" + p.Namespace + "/" + workload.Name
}

// workloadName returns a name such as "Deployment billing/ledger".
func workloadName(p *pod) string {
	return strings.Replace(workloadSubject(p), "/", " ", 1)
}

// enumerate returns "a", "a and b" or "a, b, c and 4 more".
func enumerate(names []string) string {
	const most = 3
	last := len(names) - 1
	switch {
	case last < 1:
		return strings.Join(names, "")
	case len(names) > most:
		return fmt.Sprintf("%s and %d more", strings.Join(names[:most], ", "), len(names)-most)
	}
	return strings.Join(names[:last], ", ") + " and " + names[last]
}
