package steps

import (
	"fmt"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// loopInMachineAges detects that a MachineHealthCheck replaces machines in a loop. The sign is a booting
// Machine that is much younger than the pool's wait for a Node:
//
//	07:00  The pool's condition Available becomes False (lacksNodeSince).
//	08:00  The user edits the pool. That explains a new Machine, so the wait counts from here (lastResumedAt).
//	10:25  The booting Machine is created. Others were probably created and deleted since 08:00.
func loopInMachineAges(in *Input, booting *tree.Object) (loopEvidence, bool) {
	var newestJoinedCreatedAt time.Time
	for _, m := range in.Tree.Machines {
		if m.UpToDate && !isBooting(m) {
			newestJoinedCreatedAt = timestamps.Latest(newestJoinedCreatedAt, m.CreatedAt)
		}
	}

	noneJoined := newestJoinedCreatedAt.IsZero()
	waitingSince := lacksNodeSince(in, noneJoined)
	if waitingSince.IsZero() || !mayHaveRemediated(in, booting, waitingSince) {
		return loopEvidence{}, false
	}

	// The gap between two machines is longer if it includes a drain, or imaging a host.
	limit := limits.RemediationLoop
	if !noneJoined || in.Tree.IsBareMetal() {
		limit = limits.SlowRemediationLoop
	}
	since := timestamps.Latest(waitingSince, newestJoinedCreatedAt, lastResumedAt(in), remediationAllowedSince(in, booting))
	if booting.CreatedAt.Sub(since) < in.Clock.EffectiveLimit(limit.Duration()) {
		return loopEvidence{}, false
	}

	goal := "join"
	if booting.HasNode() {
		goal = "become healthy"
	}
	message := fmt.Sprintf("the pool has waited for a new node for %s, but %s is only %s old: machines that do not %s are probably replaced again and again",
		in.ChainReader().AgeAndTime(since), booting.Subject(), in.ChainReader().Age(booting.CreatedAt), goal)
	return loopEvidence{message: message, since: since}, true
}

// mayHaveRemediated is false if the input shows that no health check has replaced a machine since the
// pool began to wait. The young machine then replaces one that a person deleted.
func mayHaveRemediated(in *Input, booting *tree.Object, waitingSince time.Time) bool {
	if in.Tree.IsMachinePool() {
		return true // a scaling group has health checks of its own
	}
	remediating := in.Tree.ClusterAPIPool.Condition("Remediating") // for a NodePool, that of its MachineDeployment
	if remediating.False() && remediating.HasTime() {
		lastRemediationEnded := remediating.Changed
		return !lastRemediationEnded.Before(waitingSince)
	}
	return !in.Tree.LacksHealthCheck(booting)
}

// remediationAllowedSince is when a health check could first have replaced a machine, zero if that is not known.
func remediationAllowedSince(in *Input, m *tree.Object) time.Time {
	var first time.Time
	for _, check := range in.Tree.HealthChecksOf(m) {
		first = timestamps.Earliest(first, check.CreatedAt)
	}
	return first
}

// lacksNodeSince returns the earliest recorded time at which the pool lacked a Node, or zero. If no new
// machine has joined (noneJoined), a rollout has lacked a Node from its start.
func lacksNodeSince(in *Input, noneJoined bool) time.Time {
	replaces := in.Tree.IsRollingOut() && in.Tree.Strategy == tree.Replace
	since := firstAbnormalCondition(in, func(o *tree.Object, c tree.Condition) bool { return showsMissingNode(in, o, c) })
	if replaces && noneJoined {
		return timestamps.Earliest(since, firstAbnormalCondition(in, showsRolloutInProgress), newMachineSetCreatedAt(in))
	}
	return since
}

// firstAbnormalCondition returns the time of the oldest abnormal condition that matches, or zero. It searches the
// objects above the Machines: the pool, its MachineSets and its infrastructure.
func firstAbnormalCondition(in *Input, matches func(*tree.Object, tree.Condition) bool) time.Time {
	var first time.Time
	for _, o := range in.Tree.PoolLevelObjects {
		for _, c := range o.AbnormalConditions() {
			isAlsoFalseInEmptyPool := c.Type == "ReachedIgnitionEndpoint"
			if c.HasTime() && !isAlsoFalseInEmptyPool && matches(o, c) {
				abnormalSince := timestamps.Latest(c.Changed, o.CreatedAt)
				first = timestamps.Earliest(first, abnormalSince)
			}
		}
	}
	return first
}

func showsRolloutInProgress(_ *tree.Object, c tree.Condition) bool {
	return c.Role() == conditions.RolloutProgress // such as RollingOut or UpdatingConfig
}

// newMachineSetCreatedAt returns when the rollout created its MachineSet, or zero. A rollback reuses an older
// MachineSet, whose age says nothing.
func newMachineSetCreatedAt(in *Input) time.Time {
	if len(in.Tree.Sets) < 2 {
		return time.Time{}
	}
	newest := in.Tree.NewestSet()
	if _, reused := newest.Annotation("machinedeployment.clusters.x-k8s.io/revision-history"); reused || !newest.UpToDate {
		return time.Time{}
	}
	return newest.CreatedAt
}

// showsMissingNode reports whether an abnormal pool-level condition means that the pool lacks a Node.
func showsMissingNode(in *Input, o *tree.Object, c tree.Condition) bool {
	switch c.Role() {
	case conditions.Summary, conditions.LifecycleStep: // such as Available, or InfrastructureReady
		return true
	case conditions.MachineSummary: // such as MachinesReady or AllNodesHealthy
		if in.Tree.IsNodePool() && o == in.Tree.Pool {
			return in.Tree.HasAvailableMachines() // otherwise it may only have been scaled to zero
		}
		return true
	default:
		return c.Type == "Resized" // in v1beta1, it is False until all replicas are ready
	}
}

// lastResumedAt returns the last event that explains a young machine without a loop: an edit, the end
// of a pause or of a failed check, a new MachineSet, or a step of the cluster or its control plane.
func lastResumedAt(in *Input) time.Time {
	last := timestamps.Latest(in.Tree.ClusterReadyAt(), in.Tree.ControlPlaneStableAt())
	for _, o := range in.Tree.PoolLevelObjects {
		last = timestamps.Latest(last, o.CreatedAt, o.EditedAt())

		for _, c := range o.Conditions() {
			if canBlockNewMachines(c) {
				last = timestamps.Latest(last, c.Changed)
			}
		}
	}
	return last
}

// canBlockNewMachines reports whether the condition can keep machines from starting.
func canBlockNewMachines(c tree.Condition) bool {
	switch c.Role() {
	case conditions.Setting, // such as Paused
		conditions.Validation,        // such as CertificatesAvailable
		conditions.ClusterValidation: // such as IgnitionEndpointAvailable
		return true
	default:
		return c.Type == "MachinesCreated"
	}
}
