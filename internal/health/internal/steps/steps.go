package steps

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Input has a pool's objects, the clock, and what the checks for its kind have already found.
type Input struct {
	Tree  *tree.Tree
	Clock limits.Clock

	// Faults are known problems, such as a missing Secret.
	Faults []Fault
	// Holds are known waits by design, such as a pause.
	Holds []Hold
	// AwaitedControllerAction must happen before a rollout begins or ends. It may be nil.
	AwaitedControllerAction *Fault
	// WorkRequestedAt is when a change was asked for outside the pool's own spec, or zero.
	WorkRequestedAt time.Time
	// InputEditedAt dates an edit of referenced configuration that the controller has not acted on, or is zero.
	InputEditedAt time.Time
	// KubeletVersions are those that the pool's machines run, as far as the input shows them.
	KubeletVersions []string
	// AssessOther assesses a pool that this one waits for.
	AssessOther func(*model.Object) OtherPool
}

// ChainReader returns a builder of cause chains that uses the pool's clock.
func (in *Input) ChainReader() chain.Reader { return chain.Reader{Timer: in.Clock.Timer} }

// HasLasted reports whether a condition has been unchanged for the limit.
func (in *Input) HasLasted(c tree.Condition, limit limits.Limit) bool {
	return in.isOverdue(c.Changed, limit)
}

func (in *Input) isOverdue(since time.Time, limit limits.Limit) bool {
	return in.Clock.IsOverdue(since, limit.Duration())
}

// OtherPool is the assessment of a pool that this one waits for.
type OtherPool struct {
	State  OtherState
	Since  time.Time
	Chain  []chain.Link
	Advice []string
}

// OtherState is the health of another pool, reduced to what matters to a pool that waits for it.
type OtherState int

// The states. OtherFailing is Stuck or Degraded.
const (
	OtherUnknown OtherState = iota
	OtherFailing
	OtherProgressing
	OtherHealthy
)

// Result holds the unmet steps of a pool.
type Result struct {
	// OverdueOrBlocking are the steps that are overdue or listed as blockers, in step order.
	OverdueOrBlocking UnmetList
	// StuckSteps are those among them that make a pool with pending work Stuck.
	StuckSteps UnmetList
	// StillWaiting are the steps that are within their limit, or whose start is unknown.
	StillWaiting UnmetList
	// HoldSteps are the waits by design, besides the caller's holds.
	HoldSteps UnmetList

	// HasPendingWork is true while machines have to be created, replaced or removed.
	HasPendingWork bool
	// ChangingOrUnavailable is true while machines are outdated, too few, too many or unavailable.
	ChangingOrUnavailable bool
}

// ProviderError returns the step in which the provider of a MachinePool or managed control plane reports an
// error, overdue or not. It prefers the provider's own condition to a summary or the MachinePool's copy.
func (r Result) ProviderError() (_ Unmet, found bool) {
	all := slices.Concat(r.OverdueOrBlocking, r.StillWaiting)
	errors := slices.DeleteFunc(all, func(unmet Unmet) bool {
		return unmet.SpecialCase != ProviderFailure && unmet.SpecialCase != ErrorOfRunningUpdate
	})
	if len(errors) == 0 {
		return Unmet{}, false
	}
	if own := lists.Filter(errors, func(unmet Unmet) bool { return unmet.Object.Kind != "MachinePool" }); len(own) > 0 {
		errors = own
	}
	return slices.MaxFunc(errors, func(a, b Unmet) int { return chain.CompareConditions(a.Condition, b.Condition) }), true
}

// Find returns the unmet steps of a pool: work that its controllers have not finished, such as creating an
// instance or draining a Node. A step that lasts longer than its time limit is overdue.
func Find(in *Input) Result {
	found := findUnmet(in)
	result := Result{HasPendingWork: hasPendingWork(in, found), ChangingOrUnavailable: isChangingOrUnavailable(in, found)}

	for _, unmet := range found {
		if unmet.IsOverdueOrBlocking() {
			result.OverdueOrBlocking = append(result.OverdueOrBlocking, unmet)
		} else {
			result.StillWaiting = append(result.StillWaiting, unmet)
		}
		if unmet.Hold() != NoHold {
			result.HoldSteps = append(result.HoldSteps, unmet)
		}
	}

	result.StillWaiting = append(result.StillWaiting, inPlaceDrains(in)...)

	slices.SortStableFunc(result.OverdueOrBlocking, compareUnmet)
	result.StuckSteps = stuckSteps(in, result.OverdueOrBlocking)
	return result
}

// findUnmet runs the detectors. One failed instance shows on its Machine, its MachineSet and its pool, so
// later detectors get the steps found so far, and leave out what those already explain.
func findUnmet(in *Input) UnmetList {
	// A machine is deleted in the same steps, whether or not its pool is deleted too.
	found := appendObserved(in, nil, machineDeletions(in))
	if in.Tree.Deleting() {
		return appendObserved(in, found, poolDeletion(in, found))
	}

	// Machines are the most specific source, so they come first. A MachinePool may have none.
	prerequisite := clusterPrerequisite(in)
	found = appendObserved(in, found, machineProvisioning(in, prerequisite))
	found = appendObserved(in, found, poolAwaitsCluster(in, prerequisite, found))
	found = appendObserved(in, found, poolBootstrapData(in, found))
	found = appendObserved(in, found, failedApply(in))
	found = appendObserved(in, found, instancesWithoutNodes(in, found))
	found = appendObserved(in, found, staleReplicaCount(in, found))
	found = appendObserved(in, found, wrongKubelets(in))

	// The topology controller and HyperShift's operator act before any machine does.
	found = appendObserved(in, found, knownFaults(in))
	found = appendObserved(in, found, incompleteReconcile(in))
	found = appendObserved(in, found, ignitionStep(in, found))

	// The conditions of the pool itself count where nothing above explains them.
	found = appendObserved(in, found, pausedCluster(in, found))
	found = appendObserved(in, found, missingTemplate(in))
	found = appendPoolLevelSteps(in, found)
	found = blameIgnition(in, found)

	// Last, look for a lack of progress that no overdue step explains.
	found = appendObserved(in, found, remediationLoop(in, found))
	found = appendObserved(in, found, stalledWork(in, found))
	return blameOutdatedMachines(in, found)
}

// compareUnmet puts the likeliest cause first: the earliest step, then the clearest error, then the oldest.
func compareUnmet(a, b Unmet) int {
	if a.Step != b.Step {
		return cmp.Compare(a.Step, b.Step)
	}
	return cmp.Or(cmp.Compare(b.RootCause().Significance, a.RootCause().Significance), a.Since.Compare(b.Since))
}

func stuckSteps(in *Input, found UnmetList) UnmetList {
	isHeld := waitsByDesign(in, found)

	return lists.Filter(found, func(unmet Unmet) bool { return makesStuck(in, unmet, isHeld) })
}

// makesStuck reports whether a step makes the pool Stuck. isHeld is true if the pool also waits by design, as
// for its control plane. That excuses a lack of progress, but not an error.
func makesStuck(in *Input, unmet Unmet, isHeld bool) bool {
	switch {
	case !unmet.IsOverdue(), unmet.PoolEffect == BlocksNothing, unmet.WaitsByDesign():
		return false
	case in.Tree.Deleting():
		return true
	case in.Tree.ClusterPaused():
		return false // no controller updates the conditions
	case isHeld:
		isError := unmet.ReportAs == Blocking || unmet.ReportAs == DedicatedFinding
		return isError
	}
	return true
}
