package steps

import (
	"fmt"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

// loopInMachineAges detects that a MachineHealthCheck replaces machines in a loop. The sign is a booting
// Machine that was created at least an hour after the pool began to lack a Node, with no edit, pause or
// other event to explain the delay. Its predecessors were probably deleted in between.
func loopInMachineAges(in *Input, booting *tree.Object) (loopEvidence, bool) {
	var newestJoinedCreatedAt time.Time
	for _, m := range in.Tree.Machines {
		if m.UpToDate && !isBooting(m) {
			newestJoinedCreatedAt = tree.Latest(newestJoinedCreatedAt, m.CreatedAt)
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
	since := tree.Latest(waitingSince, newestJoinedCreatedAt, lastResumedAt(in), remediationAllowedSince(in, booting))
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
	if c := in.Tree.ClusterAPIPool.Condition("Remediating"); c.False() && c.HasTime() {
		return !c.Changed.Before(waitingSince)
	}
	return !in.Tree.LacksHealthCheck(booting)
}

// remediationAllowedSince is when a health check could first have replaced a machine, zero if that is not known.
func remediationAllowedSince(in *Input, m *tree.Object) time.Time {
	var first time.Time
	for _, check := range in.Tree.HealthChecksOf(m) {
		first = tree.Earliest(first, check.CreatedAt)
	}
	return first
}

// lacksNodeSince returns the earliest recorded time at which the pool lacked a Node, or zero. If no new
// machine has joined (noneJoined), a rollout has lacked a Node from its start.
func lacksNodeSince(in *Input, noneJoined bool) time.Time {
	replaces := in.Tree.IsRollingOut() && in.Tree.Strategy == tree.Replace
	lacksNodeFromStart := replaces && noneJoined

	var first time.Time
	for _, o := range in.Tree.PoolLevelObjects {
		for _, c := range o.AbnormalConditions() {
			if !c.HasTime() || c.Type == "ReachedIgnitionEndpoint" { // that one is also False without any instance
				continue
			}
			showsRolloutStart := lacksNodeFromStart && c.Role() == conditions.RolloutProgress
			if showsRolloutStart || showsMissingNode(in, o, c) {
				first = tree.Earliest(first, tree.Latest(c.Changed, o.CreatedAt))
			}
		}
	}
	if !lacksNodeFromStart || len(in.Tree.Sets) < 2 {
		return first
	}

	// The creation of the new MachineSet dates the rollout too.
	// A rollback reuses an older MachineSet, whose age says nothing.
	newest := in.Tree.NewestSet()
	if _, reused := newest.Annotation("machinedeployment.clusters.x-k8s.io/revision-history"); newest.UpToDate && !reused {
		first = tree.Earliest(first, newest.CreatedAt)
	}
	return first
}

// showsMissingNode reports whether an abnormal pool-level condition means that the pool lacks a Node.
func showsMissingNode(in *Input, o *tree.Object, c tree.Condition) bool {
	switch c.Role() {
	case conditions.Summary, conditions.LifecycleStep:
		return true
	case conditions.MachineSummary:
		// A NodePool's summaries are also abnormal while it is scaled to zero.
		ofNodePool := in.Tree.IsNodePool() && o == in.Tree.Pool
		return !ofNodePool || in.Tree.HasAvailableMachines()
	default:
		return c.Type == "Resized" // in v1beta1, it is False until all replicas are ready
	}
}

// lastResumedAt returns the last event that explains a young machine without a loop: an edit, the end
// of a pause or of a failed check, a new MachineSet, or a step of the cluster or its control plane.
func lastResumedAt(in *Input) time.Time {
	last := tree.Latest(in.Tree.ClusterReadyAt(), in.Tree.ControlPlaneStableAt())
	for _, o := range in.Tree.PoolLevelObjects {
		last = tree.Latest(last, o.CreatedAt, o.EditedAt())

		for _, c := range o.Conditions() {
			if canBlockNewMachines(c) {
				last = tree.Latest(last, c.Changed)
			}
		}
	}
	return last
}

// canBlockNewMachines reports whether the condition, such as Paused or ValidReleaseImage, can keep
// machines from starting.
func canBlockNewMachines(c tree.Condition) bool {
	switch c.Role() {
	case conditions.Setting, conditions.Validation, conditions.ClusterValidation:
		return true
	default:
		return c.Type == "MachinesCreated"
	}
}
