package cause

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Replacement is the last step of an incident: the user deletes the failed Machines, because no controller will.
//
//	10:00  An edit gives a control plane an image that does not exist. Its new Machine gets no instance.
//	10:30  The user corrects the image. The controller first waits for that Machine, without end.
type Replacement struct {
	Decision Decision
	// Failed has the overdue step of each Machine to delete. It has at most one member of a control plane.
	Failed steps.UnmetList
}

// DecideReplacement finds the Machines that have lacked a working Node beyond their limit, and that no controller
// replaces. DecideDeletion says what the user can do about them.
func DecideReplacement(analysis Analysis, diagnosis Diagnosis) Replacement {
	failed := failedMachines(analysis, diagnosis)
	if len(failed) == 0 || !mayReplaceMachines(analysis, diagnosis) {
		return Replacement{}
	}

	t := analysis.Tree
	if members := lists.Filter(failed, func(unmet steps.Unmet) bool { return t.IsMember(unmet.Object) }); len(members) > 0 {
		failed = steps.UnmetList{firstMemberToReplace(members)}
	}

	var r Replacement
	for _, unmet := range failed {
		switch decision := DecideDeletion(t, unmet.Object); {
		case decision > r.Decision: // A Machine that may be deleted goes before one that may not.
			r = Replacement{Decision: decision, Failed: steps.UnmetList{unmet}}
		case decision == r.Decision:
			r.Failed = append(r.Failed, unmet)
		}
	}

	holdsRollout := HasOldError(t, r.Failed[0].Object) && (r.Decision == DeleteNow || r.Decision == EtcdMayNeedMember)
	if diagnosis.Health == Progressing && !holdsRollout {
		return Replacement{} // The rollout may still get past an outdated Machine.
	}
	return r
}

// firstMemberToReplace prefers a Machine that has joined. No other member can be removed while etcd lists a dead one.
func firstMemberToReplace(members steps.UnmetList) steps.Unmet {
	joined := slices.IndexFunc(members, func(unmet steps.Unmet) bool { return unmet.Object.HasJoined() })
	return members[max(joined, 0)]
}

// mayReplaceMachines reports whether the pool's status is current, and its problem lies in its own Machines.
func mayReplaceMachines(analysis Analysis, diagnosis Diagnosis) bool {
	t := analysis.Tree
	switch {
	case !slices.Contains([]Health{Stuck, Degraded, Progressing}, diagnosis.Health) && !awaitsOnlyDeletions(analysis),
		t.ProviderReplacesInstances(), t.Paused, t.ClusterPaused(), t.WorkloadClusterIsUnreachable,
		t.IsUpdatingInPlace && !t.IsNodePool(), // Only HyperShift's upgrader is known to go on after a deletion.
		diagnosis.ExternalCause != nil:
		return false
	case diagnosis.Blamed == nil, diagnosis.Blamed.SpecialCase == steps.VersionSkew:
		return true
	}

	// A dedicated rule, or the diagnosis of another pool, has its own last step.
	hasOwnRemedy := diagnosis.Blamed.Remedy != ""
	blocksNewMachines := steps.Precedes(diagnosis.Blamed.Step, steps.BootstrapData)
	return !hasOwnRemedy && !blocksNewMachines
}

// awaitsOnlyDeletions reports whether the strategy OnDelete is all that holds the pool. Its outdated Machines are
// then deleted by hand, and a failed one must go first.
func awaitsOnlyDeletions(analysis Analysis) bool {
	return len(analysis.Holds) == 1 && analysis.Holds[0].Kind == steps.HoldOnDelete && !analysis.Tree.Deleting()
}

// failedMachines returns the first overdue step of each Machine that has no working Node, and that no controller
// replaces. The blamed Machine comes first.
func failedMachines(analysis Analysis, diagnosis Diagnosis) steps.UnmetList {
	overdue := lists.Filter(analysis.Steps.OverdueOrBlocking, func(unmet steps.Unmet) bool {
		return unmet.IsOverdue() && LacksWorkingNode(analysis.Tree, unmet)
	})
	if len(overdue) == 0 {
		return nil
	}

	remediation := findRemediation(analysis.Steps.OverdueOrBlocking)
	var failed steps.UnmetList
	for _, ofMachine := range lists.GroupBy(overdue, func(unmet steps.Unmet) *tree.Object { return unmet.Object }) {
		switch first := ofMachine[0]; {
		case controllerReplaces(analysis, remediation, first):
		case diagnosis.Blamed != nil && diagnosis.Blamed.Object == first.Object:
			failed = slices.Insert(failed, 0, first)
		default:
			failed = append(failed, first)
		}
	}
	return failed
}

// LacksWorkingNode reports whether a step is one for which DecideReplacement may name its Machine. That includes a
// member whose Node has registered without the Machine's provider ID, because etcd is then most at risk.
func LacksWorkingNode(t *tree.Tree, unmet steps.Unmet) bool {
	m := unmet.Object
	isAboutNode := slices.Contains([]steps.Step{steps.BootstrapData, steps.CreateInstance, steps.JoinNode, steps.Remediate}, unmet.Step)
	if !isAboutNode || !m.IsMachine() || m.Deleting {
		return false
	}

	hasUnmatchedNode := unmet.SpecialCase == steps.NodeLacksProviderID || unmet.SpecialCase == steps.NodeHasOtherProviderID
	return m.NodeState() == tree.NodeFailed || hasUnmatchedNode && t.IsMember(m)
}

// remediation is what health checks are doing in a pool.
type remediation struct {
	// isLooping is true if each new Machine is replaced before it becomes healthy.
	isLooping bool
	// underway has the Machines whose remediation is within its limit.
	underway map[*tree.Object]bool
}

func findRemediation(reported steps.UnmetList) remediation {
	found := remediation{underway: map[*tree.Object]bool{}}
	for _, unmet := range reported {
		found.isLooping = found.isLooping || unmet.ReportAs == steps.Looping
		if unmet.Step == steps.Remediate && unmet.State == steps.BlockingWithinLimit {
			found.underway[unmet.Object] = true
		}
	}
	return found
}

// controllerReplaces reports whether a rollout or a health check is going to replace the Machine of a step.
func controllerReplaces(analysis Analysis, remediation remediation, failed steps.Unmet) bool {
	t, m := analysis.Tree, failed.Object
	isRolledOut := t.Manager == tree.ManagedByMachineSets && t.Strategy == tree.Replace && t.IsOutdated(m)
	if isRolledOut || remediation.isLooping && m.NeverHealthy() || remediation.underway[m] {
		return true
	}

	timeout, isChecked := t.HealthCheckTimeout(m)
	return isChecked && !m.Condition("HealthCheckSucceeded").False() && !analysis.Input.Clock.IsOverdue(failed.Since, timeout)
}

// DiagnoseFailedMachine returns the diagnosis of the first Machine to replace. isCause is false if the pool is
// blamed for something else, and not for that Machine or for a condition that only sums up its Machines.
func DiagnoseFailedMachine(analysis Analysis, diagnosis Diagnosis, r Replacement) (_ Diagnosis, isCause bool) {
	if r.Decision == NothingToReplace || diagnosis.Blamed == nil {
		return Diagnosis{}, false
	}

	blamed, failed := diagnosis.Blamed, r.Failed[0]
	switch {
	case blamed.Object == failed.Object && blamed.Step == failed.Step:
		return diagnosis, true
	case blamed.Object == failed.Object, sumsUpMachines(analysis, *blamed):
		return explainOldest(analysis, steps.UnmetList{failed}), true
	}
	return Diagnosis{}, false
}

func sumsUpMachines(analysis Analysis, unmet steps.Unmet) bool {
	return unmet.SpecialCase == steps.UnhealthyControlPlane || steps.IsSummary(analysis.Input, unmet)
}

// MachineWithOldError returns the Machine whose old error a diagnosis quotes, or nil. See HasOldError. A diagnosis
// that blames nothing is about the pool as a whole.
func MachineWithOldError(analysis Analysis, diagnosis Diagnosis) *tree.Object {
	t, blamed := analysis.Tree, diagnosis.Blamed
	candidates := t.Machines
	switch {
	case blamed == nil:
	case diagnosis.ExternalCause != nil, blamed.Remedy != "", blamed.Step == steps.Unpause:
		return nil
	case !sumsUpMachines(analysis, *blamed):
		candidates = []*tree.Object{blamed.Object}
	}

	if i := slices.IndexFunc(candidates, func(m *tree.Object) bool { return HasOldError(t, m) }); i >= 0 {
		return candidates[i]
	}
	return nil
}
