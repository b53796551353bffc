package hazards

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

var drainBlocked = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/drain-blocked", Severity: model.Warning,
	Title: "Machines of a NodePool wait for their nodes to be drained",
	Why: "Cluster API deletes a machine only after the pods on its node have been evicted. " +
		"If a PodDisruptionBudget allows no eviction and the NodePool sets no drain timeout, the rollout waits indefinitely. " +
		"This rule reports a drain as soon as an eviction is refused, or when the drain has taken 15 minutes. In both cases, the pool's health becomes Stuck only after 15 minutes.",
	Fix: "If an eviction is refused, add replicas to the application or relax its PodDisruptionBudget, unless an operator such as Longhorn or Rook manages that budget to protect data. Otherwise check the node and the pods that remain on it. " +
		"To limit the wait, set spec.nodeDrainTimeout on the NodePool, but only if stopping the node's pods loses no data. A NodePool that is being deleted does not pass that field on, so set the timeout on each Machine instead.",
	Source: "Cluster API machine deletion: DrainingSucceeded (v1beta1), Deleting with reason DrainingNode (v1beta2)",
	Fails: example("", sampleSettled+"---\n"+machineList+
		machineItem("workers-1", "user-data-workers-c3481e6f", "    deletionTimestamp: 2026-09-20T10:00:00Z\n"+
			"  status: {conditions: [{type: Deleting, status: \"True\", reason: DrainingNode, message: 'cannot evict pod web/web-0: violates PodDisruptionBudget web'}]}\n")),
	Passes: example("", sampleSettled+"---\n"+machineList+
		machineItem("workers-1", "user-data-workers-c3481e6f", "  status: {nodeRef: {name: workers-1}}\n")),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	if !p.ManagesMachines || p.State == nodepool.Unsupported {
		return
	}
	if drains := lists.Filter(p.Health().Blockers, health.Blocker.IsDrain); len(drains) > 0 {
		names := lists.Map(drains, func(b health.Blocker) string { return b.Object.Name })
		budgets := lists.FlatMap(drains, func(b health.Blocker) []string { return budgetNames(b.Message) })
		f := p.Health().Finding(drains[0].Problem, plural.Are(len(names), "machine")+" still draining: "+strings.Join(names, ", ")+blockedByText(budgets))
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
