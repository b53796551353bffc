package hazards

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

var drainBlocked = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/drain-blocked", Severity: model.Warning,
	Title:  "Machines wait for their nodes to be drained",
	Why:    "The rollout continues only after the pods are evicted. A PodDisruptionBudget that allows no eviction blocks it indefinitely unless a drain timeout is set. A drain counts after 15 minutes, or as soon as an eviction is refused. A refusal makes the pool Stuck only after those 15 minutes.",
	Fix:    "If an eviction is refused, add replicas or relax the PodDisruptionBudget. Otherwise check the node and the pods that the message names. spec.nodeDrainTimeout on the NodePool limits the wait.",
	Source: "Cluster API machine deletion: DrainingSucceeded (v1beta1), Deleting with reason DrainingNode (v1beta2)",
	Fails: example("", sampleSettled+"---\n"+machineList+
		machineItem("workers-1", "user-data-workers-c3481e6f", "    deletionTimestamp: 2026-09-20T10:00:00Z\n"+
			"  status: {conditions: [{type: Deleting, status: \"True\", reason: DrainingNode, message: 'cannot evict pod web/web-0: violates PodDisruptionBudget web'}]}\n")),
	Passes: example("", sampleSettled+"---\n"+machineList+
		machineItem("workers-1", "user-data-workers-c3481e6f", "  status: {nodeRef: {name: workers-1}}\n")),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if !p.Automated || p.State == nodepool.Unsupported {
		return
	}
	if drains := lists.Filter(p.Health().Blockers, health.Blocker.IsDrain); len(drains) > 0 {
		names := lists.Map(drains, func(b health.Blocker) string { return b.Object.Name })
		budgets := lists.FlatMap(drains, func(b health.Blocker) []string { return budgetNames(b.Message) })
		f := p.Health().Finding(drains[0].Problem, plural.Count(len(names), "machine")+" still draining: "+strings.Join(names, ", ")+blockedByText(budgets))
		f.Related = append(lists.Map(drains, health.Blocker.Related), p.Health().Symptoms()...)
		out.Report(f)
		return
	}

	if !p.Has.Machines {
		out.Skip(missingMachines(p))
	}
}}

// budgetNamePattern matches the PodDisruptionBudgets that a drain's message names.
var budgetNamePattern = regexp.MustCompile(`(?i)(?:PodDisruptionBudget|disruption budget)s?\s+"?([a-z0-9][a-z0-9./-]*[a-z0-9])`)

func budgetNames(message string) []string {
	return lists.Map(budgetNamePattern.FindAllStringSubmatch(message, -1), func(m []string) string { return m[1] })
}

func blockedByText(budgets []string) string {
	if len(budgets) == 0 {
		return ""
	}
	return "; blocked by PodDisruptionBudget " + strings.Join(lists.SortedUnique(budgets), ", ")
}
