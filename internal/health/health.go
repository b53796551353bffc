package health

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Assessment is the health of a pool, with its cause and advice.
type Assessment struct {
	Health Health
	// Since is when the pool got its health, zero when that is not recorded.
	Since time.Time
	// Due is when the next time limit ends, so that the result can change although no object does. It
	// is zero if no limit is running.
	Due    time.Time
	Counts Counts
	// Summary gives the counts in a sentence.
	Summary string
	// WaitingFor says what keeps the pool from being Healthy, as the end of the sentence "waiting for ...".
	// It is empty for a Healthy pool.
	WaitingFor string
	// Pending is true while machines have to be created, replaced or removed, also in a pause.
	// Rolling is true if some of them are outdated.
	Pending, Rolling bool
	// Unseen is true while a controller has not observed the latest edit.
	Unseen bool
	// Underway is a NodePool condition that HyperShift's operator has only recently begun to wait for, or nil.
	// It may still clear by itself, so the pool may be Healthy, although no edit reaches its machines.
	Underway *Link
	// Hold is why a Suspended pool waits on purpose, such as a pause.
	Hold HoldKind
	// Step is the overdue step of a Stuck or Degraded pool.
	Step Step
	// Chain begins with the cause and leads back to the pool.
	Chain []Link
	// Also are other failures besides the cause.
	Also   []Link
	Advice []string
	// Notes name the status fields that cannot be read, failures that the health does not reflect, and
	// times that the input lacks.
	Notes []string
	// Ending is the part of Advice that ends the incident, such as deleting a failed Machine.
	Ending Ending
	// QuorumWarning is the one of Notes that forbids a revert before the pool has numbered steps, or "".
	QuorumWarning string
	// RevertNotes are those of Notes that say what remains of a reverted update in place.
	RevertNotes []string

	// Headline says what the pool is doing, and names its worst problem if it has one.
	Headline string
	// Next says what the controllers do next. It is empty while there is Advice.
	Next []string
	// CauseSummary is the cause in plain words. It is zero unless the cause is an unmet step.
	CauseSummary CauseSummary
	// Wait is the oldest unfinished step that is not overdue yet. It is zero for a pool that fails.
	Wait            Wait
	waitQuotesEvent bool // see ProviderWarning
	// ProviderFails is true if a provider shows an error, in a condition or an Event, that nothing excuses. Each
	// retry may renew its time, so it need not ever become overdue.
	ProviderFails bool
	// LostConnection is true if Cluster API cannot reach a workload cluster that it has reached before.
	LostConnection bool
	// Obstacle blocks a pool that does not fail yet. It may be nil.
	Obstacle *Obstacle
	// NeedsWorkloadCluster is true if the cause may lie in the workload cluster, which was not read.
	NeedsWorkloadCluster bool
	// HidesVersion is true if a MachinePool asks for a version, and nothing shows which one its machines run.
	HidesVersion bool
	// Observations are the abnormal conditions and Events that Observe has found, the most significant first.
	Observations []Observation
	// Machines are those that the user asked about, which AssessMachine adds.
	Machines []Machine
}

// Cause is the first link of the chain.
func (a Assessment) Cause() (Link, bool) {
	if len(a.Chain) == 0 {
		return Link{}, false
	}
	return a.Chain[0], true
}

// Report is the result of Assess.
type Report struct {
	Input
	Assessment Assessment
	// Blockers block the pool's pending work. Latent ones block nothing now, but would block the next rollout.
	Blockers, Latent []Blocker

	// reported are the steps that are overdue or listed as blockers, in step order.
	reported []reportedStep
	// callerProblems are those that the caller's rules report, overdue or not.
	callerProblems []Problem
	// otherEvidence is what else is abnormal in the pool and its cluster.
	otherEvidence []chain.Link
	// chain is Assessment.Chain with times and significance, for the pools that wait for this one.
	chain       []chain.Link
	hasWorkLeft bool
	// machineSteps has the step of each Machine that is in one. For comparedMachines, see SetComparedMachines.
	machineSteps     map[*model.Object]machineStep
	comparedMachines map[*model.Object]bool
	// newMachineFailsSilently is true if a new machine is overdue, and no object reports an error.
	// specFindings are then what check finds about the pool's new machines.
	newMachineFailsSilently bool
	specFindings            []model.Finding

	// missingObjects would explain the cause, but are not in the input.
	missingObjects []model.Reference
	// missingForObserve would complete Assessment.Observations, but are not in the input.
	missingForObserve []model.Reference

	// plan and callerHolds are what the caller told Assess about the rollout and its intended waits. They
	// are kept because Refine assesses the pool again, once its workload cluster has been read.
	plan        Plan
	callerHolds []Hold
	// unavailable is what could not be read in the workload cluster, or nil.
	unavailable *workloadcluster.UnavailableError
}

// Unassessed is the report of a pool whose objects cannot be trusted.
func Unassessed() *Report {
	return &Report{Assessment: Assessment{
		Health:     Unknown,
		Summary:    "The pool cannot be read.",
		WaitingFor: "a pool that can be read",
		Headline:   "The pool cannot be read.",
	}}
}

// Moves reports whether machines are outdated, too few, too many or unavailable. Unlike
// Assessment.Pending, it is also true if a Node is merely down.
func (r *Report) Moves() bool { return r.hasWorkLeft }

// Wanted lists the objects that would explain more about the cause, but are not in the input. A
// reference without a name stands for all objects of the kind in the namespace.
func (r *Report) Wanted() []model.Reference { return lists.Distinct(r.missingObjects) }
