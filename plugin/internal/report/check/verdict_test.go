package check_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/reporttest"
)

func TestEffect(t *testing.T) {
	pool := func(rolls rollout.Answer) []rollout.Rollout { return []rollout.Rollout{reporttest.Pool("web", rolls)} }
	finding := func(rule, kind, name string) model.Finding {
		return model.Finding{Rule: rule, Severity: model.Error, Object: reporttest.Object(kind, "prod", name)}
	}
	refusal := finding("admission/refused", "DockerMachineTemplate", "db")
	explained := finding("rollout/selector", "DockerMachineTemplate", "db")
	explained.Related = []model.Related{{Rule: "admission/refused"}}
	accepted := refusal
	accepted.Suppressed = &model.Suppression{By: "config"}
	notKnown := finding("rollout/not-known", "MachineDeployment", "web")
	empty := pool(rollout.Unknown)
	empty[0].Machines = new(0)
	deleted := pool(rollout.Yes)
	deleted[0].How = rollout.Deleted
	deletedEmpty := slices.Clone(deleted)
	deletedEmpty[0].Machines = new(0)
	unpruned := pool(rollout.Unknown)
	unpruned[0].How, unpruned[0].Unpruned = rollout.Deleted, true
	const refused, rolls = "the change would be refused for DockerMachineTemplate prod/db", "rolls 3 machines in 1 pool"

	for _, c := range []struct {
		name     string
		pools    []rollout.Rollout
		findings []model.Finding
		gated    bool
		failOn   string
		want     string
	}{
		{name: "no pools"},
		{name: "deleted without machines", pools: deletedEmpty, want: "deletes 1 pool without machines"},
		{
			name: "unpruned and unknown", pools: slices.Concat(unpruned, pool(rollout.Unknown)), gated: true,
			want: "1 pool could not be evaluated; removes 1 pool from Argo CD, which most likely leaves 3 machines running",
		},
		{name: "nothing", pools: pool(rollout.No), want: "nothing rolls"},
		{name: "error", pools: pool(rollout.No), findings: []model.Finding{finding("a/b", "Secret", "s")}, want: "the change has 1 error; nothing rolls"},
		{
			name: "unknown field", pools: pool(rollout.Yes), findings: []model.Finding{{Rule: "admission/unknown-field", Severity: model.Warning, Field: "spec.colour"}},
			want: rolls + "; the API server may refuse the unknown field spec.colour",
		},
		{name: "refusal", pools: pool(rollout.No), findings: []model.Finding{refusal}, want: refused + "; nothing rolls"},
		{name: "refusal and rollout", pools: pool(rollout.Yes), findings: []model.Finding{refusal}, want: refused + "; " + rolls},
		{name: "refusal that a rule explains", pools: pool(rollout.Yes), findings: []model.Finding{explained}, want: refused + "; " + rolls},
		{
			name: "refusal by an operator", pools: pool(rollout.Yes), findings: []model.Finding{finding("pin/nodepool-release-refused", "NodePool", "db")},
			want: "the change would be refused for NodePool prod/db; " + rolls,
		},
		{
			name: "everything at once", pools: slices.Concat(pool(rollout.Unknown), pool(rollout.Yes), deleted, pool(rollout.Refused)),
			findings: []model.Finding{refusal, notKnown}, gated: true,
			want: "the change would be refused for 1 Cluster and DockerMachineTemplate prod/db; deletes 3 machines in 1 pool; " +
				rolls + "; 1 pool could not be evaluated",
		},
		{
			name: "too old to start", pools: pool(rollout.Yes), findings: []model.Finding{finding("rollout/kubernetes-too-old", "MachineDeployment", "web")},
			want: rolls + ", but new machines would not start",
		},
		{name: "suppressed refusal", pools: pool(rollout.Yes), findings: []model.Finding{accepted}, want: rolls},
		{
			name: "refused pool", pools: pool(rollout.Refused), findings: []model.Finding{finding("admission/refused", "MachineDeployment", "web")},
			want: "the change would be refused for 1 Cluster; nothing rolls",
		},
		{
			name: "refusal and unknown", pools: pool(rollout.Unknown), findings: []model.Finding{refusal, notKnown}, gated: true,
			want: refused + "; unknown whether anything rolls, because 1 pool could not be evaluated",
		},
		{
			name: "unknown that cannot fail", pools: pool(rollout.Unknown), findings: []model.Finding{notKnown}, gated: true, failOn: "never",
			want: "machines may roll: 1 pool could not be evaluated",
		},
		{name: "nothing that could fail", pools: pool(rollout.Yes), gated: true, failOn: "never", want: rolls},
		{name: "unknown passes the gate", pools: pool(rollout.Unknown), gated: true, want: "machines may roll, which is allowed: 1 pool could not be evaluated"},
		{name: "unknown without a gate", pools: pool(rollout.Unknown), want: "machines may roll, and no gate is set: 1 pool could not be evaluated"},
		{name: "unknown without machines", pools: empty, gated: true, want: "nothing rolls; 1 pool without machines could not be evaluated"},
	} {
		var result evaluate.Result
		result.Rollouts, result.Findings = c.pools, c.findings
		if c.gated {
			result.Gate.Targets = []*approval.Matcher{{}}
		}
		d := check.Of("", &result)
		d.FailOn = c.failOn
		d.Seal()
		assert.Equal(t, c.want, d.Effect(), c.name)
		assert.Same(t, check.VerdictOf(d), check.VerdictOf(d), c.name)
	}
}
