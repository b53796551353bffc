package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// approvalOfParts looks for approvals that cover a deleted cluster although they name only its parts.
func (a approver) approvalOfParts(cluster rollout.Rollout) gate.Approval {
	if a.matcher.Ledger.IsEmpty() || !verdict.IsClusterWithoutMachines(cluster) {
		return gate.Approval{}
	}
	if answer := a.approvalOfUnseenControlPlane(cluster); isApprovedNowOrLater(answer) {
		return answer
	}
	return a.unmarkedApprovalOfPools(cluster)
}

// isApprovedNowOrLater also accepts an approval that a preflight holds back until its window opens.
func isApprovedNowOrLater(answer gate.Approval) bool {
	return isApproved(answer) || !answer.Opens.IsZero()
}

// approvalOfUnseenControlPlane is for a preflight that cannot read the control plane of a deleted Cluster.
// CI could, and so asked for the approval of the control plane instead of the Cluster's.
func (a approver) approvalOfUnseenControlPlane(cluster rollout.Rollout) gate.Approval {
	old := a.removedObject(verdict.ClusterOf(&cluster))
	if !a.matcher.Live || old == nil {
		return gate.Approval{}
	}
	ref := old.Get("spec", "controlPlaneRef")
	kind := model.RefKind(ref)
	if kind.Group == "" {
		return gate.Approval{}
	}
	controlPlane := cluster
	controlPlane.Group, controlPlane.Kind, controlPlane.Name = kind.Group, kind.Kind, ref.Get("name").Text()
	return a.matcher.Pool(controlPlane)
}

// unmarkedApprovalOfPools keeps the approvals of v0.12.0 and earlier valid. Those releases reported only the
// pools of a deleted cluster. Their entries cover it if there is at least one, and no pool lacks one it needs.
func (a approver) unmarkedApprovalOfPools(cluster rollout.Rollout) gate.Approval {
	unmarked := a
	unmarked.matcher = a.matcher.Unmarked()

	var opensLast gate.Approval
	for _, pool := range a.matcher.Change.Rollouts {
		if !a.isPoolOf(pool, cluster) {
			continue
		}
		switch answer := unmarked.Pool(pool); {
		case isApprovedNowOrLater(answer):
			if !answer.Opens.Before(opensLast.Opens) {
				opensLast = answer
			}
		case gate.NeedsApproval(pool):
			return gate.Approval{}
		}
	}
	return opensLast
}

func (a approver) isPoolOf(pool, cluster rollout.Rollout) bool {
	if pool.IsCluster() || pool.Namespace != cluster.Namespace {
		return false
	}
	if pool.Cluster == "" { // The verdict of a removed NodePool does not name its cluster.
		if old := a.removedObject(verdict.DefinitionOf(&pool)); old != nil {
			pool.Cluster = old.Find("spec", "clusterName").Text()
		}
	}
	return verdict.ClusterOf(&pool) == verdict.ClusterOf(&cluster)
}

// indexByReference returns a function that finds one of the objects, or returns nil.
func indexByReference(objects []*model.Object) func(model.Reference) *model.Object {
	index := make(map[model.Reference]*model.Object, len(objects))
	for _, o := range objects {
		index[o.Reference()] = o
	}
	return func(ref model.Reference) *model.Object { return index[ref] }
}
