package health

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

// This file keeps the Report fields and methods of earlier releases, which other programs reach through
// Pool.Health. They are derived from the assessment, and this module does not use them.

// expectation says whether the pool should be making progress.
type expectation int

const (
	expectNoProgress       expectation = iota // it is idle, deleting, paused or blocked
	expectUnseenEdit                          // its controller has not observed an edit of unknown age
	expectWorkWithoutStart                    // it has work, but nothing shows since when
	expectWorkWithStart                       // it has work since a known time, and so can stall
)

// stuckKind is zero for a pool that is not stuck in one of these ways.
type stuckKind int

const (
	stuckInDeletion stuckKind = iota + 1
	stuckInLoop
	stuckWithoutProgress
)

// diagnosis is the type of Report.Stuck. Ailment says in which way the pool is stuck.
type diagnosis struct {
	Ailment stuckKind
	Problem
	Evidence []Problem
}

// fillDeprecated derives Expect, Overdue and Stuck from the reported steps.
func (r *Report) fillDeprecated(analysis cause.Analysis) {
	r.Expect = r.expectation(analysis)
	for _, step := range r.reported {
		if step.overdue && step.Condition.Type != "" {
			r.Overdue = append(r.Overdue, step.Problem)
		}
	}

	loops := r.stepsOfKind(steps.Looping)
	stalls := r.stepsOfKind(steps.Stalled)
	switch {
	case r.deletionIsStuck():
		r.Stuck = diagnosis{Ailment: stuckInDeletion, Problem: r.deletionProblem()}
	case len(loops) > 0:
		r.Stuck = diagnosis{Ailment: stuckInLoop, Problem: loops[0].Problem}
	case len(stalls) > 0:
		r.Stuck = diagnosis{Ailment: stuckWithoutProgress, Problem: stalls[0].Problem}
	default:
		return
	}

	r.Stuck.Evidence = slices.Clone(r.Overdue)
	for _, link := range r.otherEvidence {
		c := analysis.Tree.ObjectFor(link.Object).Condition(link.Type)
		r.Stuck.Evidence = append(r.Stuck.Evidence, Problem{Object: link.Object, At: link.At, Message: link.Text(), Condition: c})
	}
}

func (r *Report) expectation(analysis cause.Analysis) expectation {
	if !analysis.Steps.HasPendingWork || r.Deleting() {
		return expectNoProgress
	}
	if len(r.Holds) > 0 || len(r.Blockers) > 0 {
		return expectNoProgress // these explain a lack of progress
	}

	if edit, unseen := analysis.Input.UnobservedEdit(); unseen && edit.Since.IsZero() {
		return expectUnseenEdit
	}
	if steps.WorkStartIsKnown(analysis.Input, analysis.Steps) {
		return expectWorkWithStart
	}
	return expectWorkWithoutStart
}

// BlockerNames names the first of Blockers with its reason, and counts the others.
func (r *Report) BlockerNames() string { return blockerNames(r.Blockers) }

// StuckFinding returns the finding for Stuck, whose Ailment must be set.
//
// Deprecated: Read the findings of the pool.
func (r *Report) StuckFinding() model.Finding { return r.findingWithDetails(r.Stuck.Problem) }

// Activity is the latest recorded time at which anything happened to an object.
//
// Deprecated: Read Assessment.Since.
func (*Report) Activity(o *model.Object) time.Time {
	metadata := o.Find("metadata")
	at := tree.Latest(metadata.Find("creationTimestamp").Time(), metadata.Find("deletionTimestamp").Time(),
		conditions.FieldEditedAt(o, "spec"), conditions.SubresourceWrittenAt(o, "scale"))
	for _, c := range conditions.Of(o) {
		at = tree.Latest(at, c.Changed)
	}
	return at
}

// Block adds to Blockers, but changes no health. The result is valid until the next call.
//
// Deprecated: A Report is complete.
func (r *Report) Block(o *model.Object, c Condition, reason string) *Blocker {
	// A blocker needs a tree for its advice, so build one of this object alone.
	t := tree.Build(tree.Input{Snapshot: model.NewBuilder().Snapshot(), Pool: o})
	blocker := newBlocker(t, steps.Unmet{Step: PoolConditions, Object: t.Pool, Condition: c}, cmp.Or(reason, ByPreflight))
	r.Blockers = append(r.Blockers, blocker)
	return &r.Blockers[len(r.Blockers)-1]
}

// Diagnose does nothing, as Stuck and Overdue are already set.
//
// Deprecated: A Report is complete.
func (*Report) Diagnose(...time.Time) {}
