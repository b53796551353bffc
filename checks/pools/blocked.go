package pools

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var blocked = model.Rule[*Pool]{Meta: model.Meta{
	ID: "rollout/blocked", Severity: model.Warning,
	Title:  "A rollout or scaling operation is blocked",
	Why:    "Controllers replace machines a few at a time. A drain that a PodDisruptionBudget prevents, a machine that cannot be provisioned, a failed preflight check, a paused Machine or a blocking hook stops the rest indefinitely. A refused eviction, a hook, a preflight check or a remediation is reported at once. Normal rollouts have these too, so the pool is Stuck only after their limit.",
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

	var reasons []string
	for _, group := range lists.GroupBy(blockers, func(b health.Blocker) string { return b.Reason }) {
		reasons = append(reasons, fmt.Sprintf("%s (%d)", group[0].Reason, len(group)))
	}

	slices.Sort(reasons)
	what := "the rollout"
	if !p.hasPendingChange() {
		what = "the pool"
	}
	out.Report(p.health.BlockerFinding(what+" is blocked by "+strings.Join(reasons, ", ")+"; ", blockers))
}}
