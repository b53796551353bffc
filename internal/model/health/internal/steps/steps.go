package steps

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

// Pool is a pool's objects, the clock, and the problems (Faults) and waits (Holds) that the caller
// found.
type Pool struct {
	Tree  *tree.Tree
	Clock limits.Clock

	Faults []Fault
	Holds  []Hold
	// AwaitedControllerAction must happen before a rollout begins or ends. It may be nil.
	AwaitedControllerAction *Fault
	WorkRequestedAt         time.Time
	InputEditedAt           time.Time
	// AssessOther assesses a pool that this one waits for.
	AssessOther func(*model.Object) OtherPool
}

// ChainReader returns a builder of cause chains that uses the pool's clock.
func (p *Pool) ChainReader() chain.Reader { return chain.Reader{Timer: p.Clock.Timer} }

// HasLasted reports whether a condition has been unchanged for the limit.
func (p *Pool) HasLasted(c tree.Condition, limit limits.Limit) bool {
	return p.isOverdue(c.Changed, limit)
}

func (p *Pool) isOverdue(since time.Time, limit limits.Limit) bool {
	return p.Clock.IsOverdue(since, limit.Duration())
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
	// ReportedSteps are the steps that are overdue or listed as blockers, in step order.
	ReportedSteps List
	// StuckSteps are those among them that make a pool with pending work Stuck.
	StuckSteps List
	// WaitingSteps are the steps that are within their limit, or whose start is unknown.
	WaitingSteps List
	// HoldSteps are the waits by design, besides the caller's holds.
	HoldSteps List

	// HasPendingWork is true while machines have to be created, replaced or removed.
	HasPendingWork bool
	// Unsettled is true while machines are outdated, too few, too many or unavailable.
	Unsettled bool
}

// Find returns the unmet steps of a pool: work that its controllers have not finished.
func Find(p *Pool) Result {
	found := findUnmet(p)
	result := Result{HasPendingWork: hasPendingWork(p, found), Unsettled: isUnsettled(p, found)}

	for _, u := range found {
		if u.IsReported() {
			result.ReportedSteps = append(result.ReportedSteps, u)
		} else {
			result.WaitingSteps = append(result.WaitingSteps, u)
		}
		if u.Hold() != NoHold {
			result.HoldSteps = append(result.HoldSteps, u)
		}
	}

	slices.SortStableFunc(result.ReportedSteps, compareUnmet)
	result.StuckSteps = stuckSteps(p, result.ReportedSteps)
	return result
}

func findUnmet(p *Pool) List {
	// A machine is deleted in the same steps, whether or not its pool is deleted too.
	found := machineDeletions(p)
	if p.Tree.Deleting() {
		return append(found, poolDeletion(p, found)...)
	}

	// Machines are the most specific source, so they come first. A MachinePool may have none.
	found = append(found, machineProvisioning(p)...)
	found = append(found, poolBootstrapData(p, found)...)
	found = append(found, instancesWithoutNodes(p, found)...)

	// The topology controller and HyperShift's operator act before any machine does.
	found = append(found, callerFaults(p)...)
	found = append(found, incompleteReconcile(p)...)
	found = append(found, ignitionStep(p, found)...)

	// The conditions of the pool itself count where nothing above explains them.
	found = append(found, pausedCluster(p, found)...)
	found = append(found, poolLevelSteps(p, found)...)
	found = blameIgnition(found)

	// Last, look for a lack of progress that no overdue step explains.
	found = append(found, remediationLoop(p, found)...)
	found = append(found, stalledWork(p, found)...)
	return blameOutdatedMachines(p, found)
}

func compareUnmet(a, b Unmet) int {
	if a.Step != b.Step {
		return cmp.Compare(a.Step, b.Step)
	}
	return cmp.Or(cmp.Compare(b.Cause().Significance, a.Cause().Significance), a.Since.Compare(b.Since))
}

func stuckSteps(p *Pool, found List) List {
	isHeld := waitsByDesign(p, found)

	var out List
	for _, u := range found {
		if makesStuck(p, u, isHeld) {
			out = append(out, u)
		}
	}
	return out
}

func makesStuck(p *Pool, u Unmet, isHeld bool) bool {
	switch {
	case !u.IsOverdue(), u.Effect == BlocksNothing, u.IsIntended():
		return false
	case p.Tree.Deleting():
		return true
	case p.Tree.ClusterPaused():
		return false // no controller updates the conditions
	case isHeld:
		return u.Kind == Blocking || u.Kind == ReportedByCaller // a hold excuses a lack of progress, but not an error
	}
	return true
}
