package health

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// Programs reach a Report through Pool.Health of packages pools and nodepool. This file keeps
// what earlier releases gave them. It follows from the assessment, and nothing here uses it.

type expectation int

const (
	atRest expectation = iota
	unseenWork
	undatedWork
	datedWork
)

// ailment is zero for a pool that is not stuck in one of these ways.
type ailment int

const (
	inDeletion ailment = iota + 1
	inLoop
	inStall
)

type diagnosis struct {
	Ailment ailment
	Problem
	Evidence []Problem
}

func (a *assessor) fillDeprecated(r *Report) {
	r.Expect = a.expectation(r)
	for _, p := range r.problems {
		if p.late && p.Condition.Type != "" {
			r.Overdue = append(r.Overdue, p.quoted())
		}
	}
	switch loops, stalls := r.ofKind(looping), r.ofKind(stalled); {
	case r.Deleting() && r.Assessment.Health == Stuck:
		r.Stuck = diagnosis{Ailment: inDeletion, Problem: r.deletion()}
	case len(loops) > 0:
		r.Stuck = diagnosis{Ailment: inLoop, Problem: loops[0].quoted()}
	case len(stalls) > 0:
		r.Stuck = diagnosis{Ailment: inStall, Problem: stalls[0].quoted()}
	}
	if r.Stuck.Ailment != 0 {
		r.Stuck.Evidence = append(slices.Clone(r.Overdue), lists.Map(r.evidence, func(l Link) Problem {
			return Problem{Object: l.Object, At: l.at, Message: l.Text(), Condition: a.condition(l.Object, l.Type)}
		})...)
	}
}

func (a *assessor) expectation(r *Report) expectation {
	if !r.Assessment.Pending || r.Deleting() || len(r.Holds) > 0 || len(r.Blockers) > 0 {
		return atRest
	}
	if edit, unseen := a.unseenEdit(); unseen && edit.since.IsZero() {
		return unseenWork
	}
	if _, dated := a.stallLimit(); dated {
		return datedWork
	}
	return undatedWork
}

// StuckFinding reports Stuck, which must have an Ailment.
//
// Deprecated: Read the findings of the pool.
func (r *Report) StuckFinding() checks.Finding { return r.withEvidence(r.Stuck.Problem) }

// Activity is the latest recorded time at which anything happened to an object.
//
// Deprecated: Read Assessment.Since.
func (*Report) Activity(o *checks.Object) time.Time {
	at := latest(created(o), deleted(o), edited(o))
	for _, c := range conditions.Of(o) {
		at = latest(at, c.Changed)
	}
	return at
}

// Block adds to Blockers, but changes no health. The result is valid until the next call.
//
// Deprecated: A Report is complete.
func (r *Report) Block(o *checks.Object, c Condition, reason string) *Blocker {
	r.Blockers = append(r.Blockers, r.blockerOf(problem{Step: PoolConditions, Object: o, Condition: c, reason: reason}))
	return &r.Blockers[len(r.Blockers)-1]
}

// Diagnose does nothing, as Stuck and Overdue are already set.
//
// Deprecated: A Report is complete.
func (*Report) Diagnose(...time.Time) {}
