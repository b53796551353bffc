package check

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/upgrade"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// New starts a report for a Go program that runs the rules itself, whereas Of takes a finished evaluation.
// The program sets Rollouts, adds further results with Merge or Join, and then calls Seal.
func New(profile string, clusters []CheckedCluster, found model.Result) *Check {
	return &Check{Base: document.Base{Name: "check", Result: found}, Profile: profile, Clusters: clusters}
}

// Merge adds the findings and notes of other rules about the same input.
func (d *Check) Merge(r model.Result) {
	d.Result.Merge(r)
	d.cachedVerdict = nil
}

// Join adds the report for another folder. Objects for which inSeveralFolders is true have the same
// name in another folder; the report names them with their folder.
func (d *Check) Join(other *Check, folder string, inSeveralFolders func(model.Reference) bool) {
	v := d.toVerdicts()
	v.Join(other.toVerdicts(), folder, inSeveralFolders)
	d.setVerdicts(v)
	d.decided, d.gated = other.decided, other.gated
	d.cachedVerdict = nil
}

// Decide reconciles the results that were added separately: it marks the changes that the findings refuse,
// and gives each pool one verdict. Seal calls it, unless the program already has.
func (d *Check) Decide() {
	v := d.toVerdicts()
	v.Decide()
	d.setVerdicts(v)
	d.decided = true
	d.cachedVerdict = nil
}

// toVerdicts converts the results to the type in which package evaluate joins and decides them.
// setVerdicts converts them back.
func (d *Check) toVerdicts() *evaluate.Verdicts {
	clusters := lists.Map(d.Clusters, func(c CheckedCluster) upgrade.Judged { return upgrade.Judged(c) })
	return &evaluate.Verdicts{Clusters: clusters, Rollouts: d.Rollouts, NodePools: d.NodePools, Classes: d.Classes, Result: d.Result}
}

func (d *Check) setVerdicts(v *evaluate.Verdicts) {
	d.Clusters = lists.Map(v.Clusters, func(c upgrade.Judged) CheckedCluster { return CheckedCluster(c) })
	d.Rollouts, d.NodePools, d.Classes, d.Result = v.Rollouts, v.NodePools, v.Classes, v.Result
}
