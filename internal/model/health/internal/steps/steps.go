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

// Pool is a tree with the time, and with what only the caller can know. health.Input documents the fields.
type Pool struct {
	*tree.Tree
	Clock limits.Clock

	Faults      []Fault
	Holds       []Hold
	Owed        *Fault
	Requested   time.Time
	InputEdited time.Time
	// Other assesses a pool that this one waits for.
	Other func(*model.Object) OtherPool
}

// Chains reads what objects report, at the pool's time.
func (p *Pool) Chains() chain.Reader { return chain.Reader{Timer: p.Clock.Timer} }

// Lasts reports whether a condition has been as it is for a limit.
func (p *Pool) Lasts(c tree.Condition, limit limits.Limit) bool { return p.late(c.Changed, limit) }

func (p *Pool) late(since time.Time, limit limits.Limit) bool {
	return p.Clock.Late(since, limit.Duration())
}

// OtherPool is the answer about a pool that this one waits for.
type OtherPool struct {
	Standing Standing
	Since    time.Time
	Chain    []chain.Link
	Advice   []string
}

// Standing is what the health of another pool means for one that waits for it.
type Standing int

// The standings.
const (
	Undecided Standing = iota
	// Failing is Stuck or Degraded.
	Failing
	// Advancing is Progressing.
	Advancing
	// InOrder is Healthy.
	InOrder
)

// Result is what Find found.
type Result struct {
	// Reported are the steps that are Listed or Late, the first step first.
	Reported List
	// Stopping are those among them that make a pool with pending work Stuck.
	Stopping List
	// Waiting are the steps that are InTime or Undated.
	Waiting List
	// Holding are the steps for which the pool waits by design, beside the caller's holds.
	Holding List

	// Pending is true while machines have to be created, replaced or removed.
	Pending bool
	// Moves is true while machines are outdated, too few, too many or unavailable.
	Moves bool
}

// Find goes through all steps of a pool.
func Find(p *Pool) Result {
	found := findUnmet(p)
	result := Result{Pending: pending(p, found), Moves: moves(p, found)}

	for _, u := range found {
		if u.IsReported() {
			result.Reported = append(result.Reported, u)
		} else {
			result.Waiting = append(result.Waiting, u)
		}
		if u.Hold != NoHold {
			result.Holding = append(result.Holding, u)
		}
	}

	slices.SortStableFunc(result.Reported, compareUnmet)
	result.Stopping = stopping(p, result.Reported)
	return result
}

func findUnmet(p *Pool) List {
	// A machine is deleted in the same steps, whether or not its pool stays.
	found := machineDeletions(p)
	if p.Deleting() {
		return append(found, poolDeletion(p, found)...)
	}

	// Machines tell most, so they come first. A MachinePool may have none.
	found = append(found, machineProvisioning(p)...)
	found = append(found, poolBootstrapData(p, found)...)
	found = append(found, instancesWithoutNodes(p, found)...)

	// The topology controller and HyperShift's operator act before any machine does.
	found = append(found, callerFaults(p)...)
	found = append(found, incompleteReconcile(p)...)
	found = append(found, ignition(p, found)...)

	// The conditions of the pool itself count where nothing above explains them.
	found = append(found, pausedCluster(p, found)...)
	found = append(found, ownerSteps(p, found)...)
	found = blameIgnition(found)

	// What remains has no late step to blame.
	found = append(found, remediationLoop(p, found)...)
	found = append(found, stall(p, found)...)
	return blameOutdatedMachines(p, found)
}

// compareUnmet puts the first step first. Within a step, the object that says most comes first.
func compareUnmet(a, b Unmet) int {
	if a.Step != b.Step {
		return cmp.Compare(a.Step, b.Step)
	}
	return cmp.Or(cmp.Compare(b.Cause().Weight, a.Cause().Weight), a.Since.Compare(b.Since))
}

// stopping picks the steps that make a pool with pending work Stuck.
func stopping(p *Pool, found List) List {
	held := isHeld(p, found)

	var out List
	for _, u := range found {
		if stops(p, u, held) {
			out = append(out, u)
		}
	}
	return out
}

func stops(p *Pool, u Unmet, held bool) bool {
	switch {
	case !u.IsLate(), u.Effect == BesideWork, u.Effect == ByDesign:
		return false
	case p.Deleting():
		return true
	case p.ClusterPaused():
		return false // no controller updates the conditions
	case held:
		return u.Kind == Blocking || u.Kind == Ruled // the hold explains silence
	}
	return true
}
