package rules

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/hazards"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// evaluateNodePools decides for each selected NodePool of HyperShift whether it rolls.
func evaluateNodePools(in Input) ([]predict.Change, model.Result) {
	mgmt := in.Mgmt
	all, found := predict.Evaluate(&predict.Input{
		New: mgmt.Desired, Base: mgmt.Base, Whole: mgmt.BaseIsComplete, Parameters: nodepool.Parameters{Now: in.Now},
		Rejected: in.Admission.Rejected, Admitted: in.Admitted,
	})

	var reported []predict.Change
	for _, n := range all {
		if o := mgmt.Latest(verdict.NodePoolOf(n)); o == nil || mgmt.ShouldReport(o) {
			reported = append(reported, n)
		}
	}
	return reported, mgmt.OnlyReported(found, mgmt.Desired, mgmt.Base)
}

// checkNodePoolManifests runs the rules of `explain` that need only manifests. They see the input as it
// is written, without what the base or an API server adds.
func checkNodePoolManifests(mgmt management.Cluster, now time.Time) (found model.Result) {
	if len(mgmt.Written.List(model.NodePoolKind, "")) == 0 {
		return found
	}

	// Objects from git have lost their status, so that they count as manifests. A committed dump that nobody
	// applies gets it back (AsRead), or it would get advice about applying it.
	written := model.MapObjects(mgmt.Written, func(o *model.Object) *model.Object {
		if isArchived(mgmt, o) {
			return o.AsRead()
		}
		return o
	})
	pools := lists.Filter(written.List(model.NodePoolKind, ""), mgmt.ShouldReport)

	fleet := nodepool.NewFleet(written, nodepool.Parameters{Now: now})
	for _, o := range pools {
		found.Merge(model.Run(hazards.ManifestRules(), fleet.Pool(o)))
	}
	return found
}

// isArchived reports whether an object was saved from a cluster, and is only kept in git: it does not
// change, and no Flux or Argo CD object applies it.
func isArchived(mgmt management.Cluster, o *model.Object) bool {
	outcome := mgmt.Scope.Outcome(o.Reference())
	isUnchanged := outcome != nil && !outcome.Changes()
	isAppliedByController := o.Origin.Unit != ""
	return isUnchanged && !isAppliedByController && o.IsExport()
}
