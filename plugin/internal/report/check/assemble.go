package check

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/upgrade"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// New returns a report without an evaluation, whereas Of takes a finished one.
func New(profile string, clusters []CheckedCluster, found model.Result) *Check {
	return &Check{Base: document.Base{Name: "check", Result: found}, Profile: profile, Clusters: clusters}
}

// Merge adds the findings and notes of other rules about the same input.
func (d *Check) Merge(r model.Result) {
	d.Result.Merge(r)
	d.cachedVerdict = nil
}

func (d *Check) setVerdicts(v *evaluate.Verdicts) {
	d.Clusters = lists.Map(v.Clusters, func(c upgrade.Judged) CheckedCluster { return CheckedCluster(c) })
	d.Rollouts, d.NodePools, d.Classes, d.Result = v.Rollouts, v.NodePools, v.Classes, v.Result
}
