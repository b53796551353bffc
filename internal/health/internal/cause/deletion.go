package cause

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Decision says whether advice may tell the user to delete a Machine, and if not, why.
type Decision int

// The decisions, in rising order of precedence among the Machines of one pool.
const (
	// NothingToReplace means that no Machine has failed, that a controller replaces it, or that something else
	// must be repaired first. DecideDeletion never returns it.
	NothingToReplace Decision = iota
	// EtcdNeedsMember is a member whose loss costs etcd its quorum or its only copy.
	EtcdNeedsMember
	// ClusterIsUnreachable means that the state of every Node is stale.
	ClusterIsUnreachable
	// PoolIsPaused means that the pool or its Cluster is paused.
	PoolIsPaused
	// MayBePartition means that no Node of the pool works, so the hosts may be fine.
	MayBePartition
	// ExemptFromRemediation is a Machine that somebody has marked, for example while its host is being repaired.
	ExemptFromRemediation
	// MachineIsPaused is a Machine whose status is stale, and whose deletion would not proceed.
	MachineIsPaused
	// EtcdMayNeedMember is a member for which the input cannot tell, so that etcd itself must decide.
	EtcdMayNeedMember
	// UpdateIsInPlace means that a deletion would let the update take another Node out of service.
	UpdateIsInPlace
	// SkewBlocksReplacement is a worker whose pool cannot add a Machine at its version.
	SkewBlocksReplacement
	// DeleteNow is a Machine with an old error. See HasOldError.
	DeleteNow
	// DeleteUnlessItRecovers is any other Machine. Whether its provider tries again depends on the release.
	DeleteUnlessItRecovers
)

// AllowsDeletion reports whether advice may say to delete the Machine as it is, in words or with a command.
func (d Decision) AllowsDeletion() bool { return d == DeleteNow || d == DeleteUnlessItRecovers }

// DecideDeletion is the one rule that all advice to delete a Machine asks. A wrong deletion is far worse than
// missing advice, so each doubt rules it out. If the input lacks the Machine, m is the object that reports it.
func DecideDeletion(t *tree.Tree, m *tree.Object) Decision {
	loss := t.LossOf(m)
	_, isExempt := m.Annotation(wellknown.SkipRemediationAnnotation)

	switch {
	case loss == tree.LossBreaksEtcd:
		return EtcdNeedsMember
	case t.WorkloadClusterIsUnreachable:
		return ClusterIsUnreachable
	case t.Paused, t.ClusterPaused(), t.ClusterAPIPool != nil && t.ClusterAPIPool.PauseAnnotation().Present():
		return PoolIsPaused
	case t.AllNodesAreDown:
		return MayBePartition
	case isExempt:
		return ExemptFromRemediation
	case m.PauseAnnotation().Present():
		return MachineIsPaused
	case loss == tree.LossUnproven:
		return EtcdMayNeedMember
	case t.IsUpdatingInPlace:
		return UpdateIsInPlace
	case t.Preflight().FailingCheck() != "":
		return SkewBlocksReplacement
	case HasOldError(t, m):
		return DeleteNow
	}
	return DeleteUnlessItRecovers
}

// HasOldError reports whether a Machine has got no Node from a spec that its pool no longer has, while no rollout
// gets past it. The user has probably corrected that spec, so advice about the Machine's error is out of date.
func HasOldError(t *tree.Tree, m *tree.Object) bool {
	noRolloutReplacesIt := t.Manager == tree.ManagedByControlPlane || t.Strategy == tree.OnDelete
	if !noRolloutReplacesIt || !m.IsMachine() || !t.IsOutdated(m) || m.HasJoined() || m.Deleting {
		return false
	}
	// The only member of a running cluster has had a Node, whatever its status says.
	return !t.WorkloadClusterIsUnreachable && t.LossOf(m) != tree.LossBreaksEtcd
}
