package reporttest

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/poolplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
)

// causes are the causes in Blocked. A report must state each of them once.
var causes = []string{"cx23", "HelmRelease prod/batch is removed", "4.19.2"}

// Pool is a MachineDeployment of three machines in the Cluster prod/shop.
func Pool(name string, rolls rollout.Answer) rollout.Rollout {
	return rollout.Rollout{
		Group: wellknown.ClusterAPIGroup, Kind: "MachineDeployment", Namespace: "prod", Name: name, Cluster: "shop", Rolls: rolls, Machines: new(3),
	}
}

// Blocked is a change that deletes, rolls, creates and keeps a pool, and rolls a NodePool.
func Blocked() *check.Check {
	jobs, web, gpu := Pool("jobs", rollout.Yes), Pool("web", rollout.Yes), Pool("gpu", rollout.No)
	jobs.How, jobs.Why = rollout.Deleted, "HelmRelease prod/batch is removed"
	web.How, web.Because = rollout.Replace, []rollout.Cause{
		{Path: "spec.template.spec.type", From: "cx23", To: "cx33", Position: model.Position{File: "values.yaml", Line: 3, Column: 7}},
	}
	gpu.New = true
	const release, taints = "spec.release.image 4.19.1 -> 4.19.2", "spec.taints changes, which does not roll nodes"
	workers := predict.Change{
		Namespace: "clusters", Name: "workers", Change: "update", Rolls: nodepool.Yes, How: rollout.Replace, Machines: new(2),
		Cause: release, Reasons: []string{release, taints}, Effects: []wording.Effect{{Text: release, IsCause: true}, {Text: taints}},
	}

	d := check.New("", nil, model.Result{})
	d.Rollouts, d.NodePools = []rollout.Rollout{Pool("db", rollout.No), gpu, jobs, web}, []predict.Change{workers}
	d.Plan = PlanOf(append(slices.Clone(d.Rollouts), *verdict.OfNodePool(workers).Rollout))
	d.Approve = []string{"kubectl rollout-pin approve -f . --reason 'WHY'"}
	d.Merge(gate.Evaluate(&gate.Input{
		Limits: gate.Limits{NoRollout: true}, New: &model.Snapshot{},
		Rollouts: append(slices.Clone(d.Rollouts), *verdict.OfNodePool(workers).Rollout),
	}))
	d.Seal()
	return d
}

// PlanOf returns the plan for pools that keep their size and the version v1.33.1.
func PlanOf(pools []rollout.Rollout) []poolplan.Row {
	plan := lists.FilterMap(pools, func(r rollout.Rollout) (poolplan.Row, bool) {
		size := &poolplan.Size{Replicas: r.Machines}
		return poolplan.RowOf(&r, poolplan.Facts{Size: poolplan.SizeChange{From: size, To: size}, Version: poolplan.VersionChange{From: "v1.33.1", To: "v1.33.1"}})
	})
	poolplan.Sort(plan)
	return plan
}

// StatesCausesOnce checks a report of Blocked.
func StatesCausesOnce(t *testing.T, report string) {
	t.Helper()
	for _, cause := range causes {
		assert.Equal(t, 1, strings.Count(report, cause), cause)
	}
}
