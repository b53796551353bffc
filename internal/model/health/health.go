package health

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
)

// Assessment is the answer about a pool.
type Assessment struct {
	Health Health
	// Since is when the pool got its health, zero when that is not recorded.
	Since time.Time
	// Due is when the next limit ends, and so the answer can change although no object does.
	// It is zero when no clock runs.
	Due    time.Time
	Counts Counts
	// Summary gives the counts in a sentence.
	Summary string
	// WaitingFor completes "waiting for". It is empty for a Healthy pool.
	WaitingFor string
	// Pending is true while machines have to be created, replaced or removed, also in a pause.
	// Rolling is true if some of them are outdated.
	Pending, Rolling bool
	// Unseen is true while a controller has not observed the latest edit.
	Unseen bool
	// Underway is a step that is not done, has time left and shows in no counter, or nil.
	// The pool may be Healthy meanwhile, although no edit reaches its machines.
	Underway *Link
	// Hold is why a Suspended pool waits.
	Hold HoldKind
	// Step is the one that a Stuck or Degraded pool has not done.
	Step Step
	// Chain begins with the cause and leads back to the pool.
	Chain []Link
	// Also are failures beside the cause.
	Also   []Link
	Advice []string
	// Notes name the status fields that cannot be read, and times that the input lacks.
	Notes []string

	// Programs reach an Assessment through public packages, so an exported field would have
	// to stay for good. The functions below read these.
	headline      string
	next          []string
	gist          Gist
	wait          Wait
	wantsWorkload bool
	observations  []Observation
	machines      []Machine
}

// Texts points at all that an assessment says, so that a report can hide secrets in its unexported fields too.
type Texts struct {
	Assessment   *Assessment
	Headline     *string
	Next         []string
	Gist         *Gist
	Wait         *Wait
	Observations []Observation
	Machines     []Machine
}

// TextsOf shares its texts with the assessment.
func TextsOf(a *Assessment) Texts {
	return Texts{Assessment: a, Headline: &a.headline, Next: a.next, Gist: &a.gist, Wait: &a.wait, Observations: a.observations, Machines: a.machines}
}

// Headline says what a pool is doing, and names its worst problem if it has one.
func Headline(a Assessment) string { return a.headline }

// Next says what the controllers do next. It is empty while there is Advice.
func Next(a Assessment) []string { return a.next }

// GistOf is the cause in plain words, zero unless it is an unmet step.
func GistOf(a Assessment) Gist { return a.gist }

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
	// Blockers hold the work that the pool has left. Latent ones hold nothing now, but would
	// hold the next rollout.
	Blockers, Latent []Blocker

	// Expect says whether a lack of progress is a stall.
	//
	// Deprecated: Read Assessment.Pending and Assessment.Due.
	Expect expectation
	// Stuck describes a deletion that does not end, a remediation loop or a stall.
	//
	// Deprecated: Read Assessment.Chain.
	Stuck diagnosis
	// Overdue are the conditions that have been open for longer than their limit.
	//
	// Deprecated: Read Assessment.Chain and Assessment.Also.
	Overdue []Problem

	// reported are the steps that are late or listed, the first step first.
	reported []reportedStep
	// ruled are the problems that the caller's rules report, late or not.
	ruled []Problem
	// evidence is what else is abnormal in the pool and its cluster.
	evidence []chain.Link
	// chain is Assessment.Chain with its times and weights, for the pools that wait for this one.
	chain  []chain.Link
	moves  bool
	wanted []model.Reference
	// unobserved is what Observe lacked.
	unobserved []model.Reference

	// plan and knownHolds are the caller's, for Refine.
	plan       Plan
	knownHolds []Hold
	// unavailable is what the workload cluster could not tell, or nil.
	unavailable *workloadcluster.UnavailableError
}

// Unassessed is the report of a pool whose objects cannot be trusted.
func Unassessed() *Report {
	return &Report{Assessment: Assessment{
		Health:     Unknown,
		Summary:    "The pool cannot be read.",
		WaitingFor: "a pool that can be read",
		headline:   "The pool cannot be read.",
	}}
}

// Moves reports whether the pool has work left, even if its counters do not show it.
func (r *Report) Moves() bool { return r.moves }

// Wanted lists the objects that would tell more about the cause, but are not in the input.
// A reference without a name stands for all objects of the kind in the namespace.
func (r *Report) Wanted() []model.Reference { return fewRequests(r.wanted) }
