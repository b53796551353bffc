package pools

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var blocked = model.Rule[*Pool]{Meta: model.Meta{
	ID: "rollout/blocked", Severity: model.Warning,
	Title: "A rollout or scaling operation is blocked",
	Why: "Cluster API replaces machines a few at a time, so one machine that cannot be created or deleted stops the whole pool. " +
		"Typical causes are a PodDisruptionBudget that prevents a drain, an instance that cannot be provisioned, a failed preflight check, a paused Machine and a deletion hook. " +
		"Normal rollouts also wait briefly for evictions, hooks, preflight checks and remediations. " +
		"This rule reports such a wait at once, but `explain` shows the pool as Stuck only when the wait exceeds its time limit.",
	Fix:    "Fix the cause named in the message. The controllers then continue automatically.",
	Source: "Cluster API conditions of Machines and MachineSets, in both API versions",
	Fails: example(samplePool, "name: md-0-a-0\n", "name: md-0-a-0\n  deletionTimestamp: \"2026-09-20T09:05:00Z\"\n",
		"version: v1.32.1}\nstatus: {conditions: []}", "version: v1.32.1}\nstatus: {conditions: [{type: Deleting, status: \"True\", reason: DrainingNode, message: \"cannot evict pod prod/db-0: it would violate the disruption budget\"}]}"),
	Passes: example(samplePool),
}, Check: func(p *Pool, out *model.Sink) {
	stuckInPause := p.isInState(Paused) && p.health.Assessment.Health == health.Stuck
	if !p.isInState(Blocked) && !stuckInPause {
		return
	}

	blockers := p.health.Blockers
	if len(blockers) == 0 {
		return
	}

	reasons := lists.SortedUnique(lists.Map(blockers, func(b health.Blocker) string { return b.Reason }))

	what := "the rollout"
	if !p.hasPendingChange() {
		what = "the pool"
	}

	prefix := what + " is blocked (reason: " + strings.Join(reasons, ", ") + ") by "
	if len(blockers) > 1 {
		prefix += fmt.Sprintf("%d objects, such as ", len(blockers))
	}
	out.Report(p.health.BlockerFinding(prefix, blockers))
}}
