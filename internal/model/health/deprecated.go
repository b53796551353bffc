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

func (r *Report) fillDeprecated(in cause.Input) {
	r.Expect = r.expectation(in)
	for _, step := range r.reported {
		if step.late && step.Condition.Type != "" {
			r.Overdue = append(r.Overdue, step.Problem)
		}
	}

	loops := r.ofKind(steps.Looping)
	stalls := r.ofKind(steps.Stalled)
	switch {
	case r.deletionIsStuck():
		r.Stuck = diagnosis{Ailment: inDeletion, Problem: r.deletion()}
	case len(loops) > 0:
		r.Stuck = diagnosis{Ailment: inLoop, Problem: loops[0].Problem}
	case len(stalls) > 0:
		r.Stuck = diagnosis{Ailment: inStall, Problem: stalls[0].Problem}
	default:
		return
	}

	r.Stuck.Evidence = slices.Clone(r.Overdue)
	for _, link := range r.evidence {
		c := in.Of(link.Object).Condition(link.Type)
		r.Stuck.Evidence = append(r.Stuck.Evidence, Problem{Object: link.Object, At: link.At, Message: link.Text(), Condition: c})
	}
}

func (r *Report) expectation(in cause.Input) expectation {
	if !in.Pending || r.Deleting() {
		return atRest
	}
	if len(r.Holds) > 0 || len(r.Blockers) > 0 {
		return atRest // these explain a lack of progress
	}

	if edit, unseen := in.UnseenEdit(); unseen && edit.Since.IsZero() {
		return unseenWork
	}
	if steps.WorkIsDated(in.Pool, in.Result) {
		return datedWork
	}
	return undatedWork
}

// BlockerNames names the first of Blockers with its reason, and counts the others.
func (r *Report) BlockerNames() string { return blockerNames(r.Blockers) }

// StuckFinding reports Stuck, which must have an Ailment.
//
// Deprecated: Read the findings of the pool.
func (r *Report) StuckFinding() model.Finding { return r.withEvidence(r.Stuck.Problem) }

// Activity is the latest recorded time at which anything happened to an object.
//
// Deprecated: Read Assessment.Since.
func (*Report) Activity(o *model.Object) time.Time {
	metadata := o.Find("metadata")
	at := tree.Latest(metadata.Find("creationTimestamp").Time(), metadata.Find("deletionTimestamp").Time(),
		conditions.Edited(o, "spec"), conditions.Written(o, "scale"))
	for _, c := range conditions.Of(o) {
		at = tree.Latest(at, c.Changed)
	}
	return at
}

// Block adds to Blockers, but changes no health. The result is valid until the next call.
//
// Deprecated: A Report is complete.
func (r *Report) Block(o *model.Object, c Condition, reason string) *Blocker {
	t := tree.Build(tree.Input{Snapshot: model.NewBuilder().Snapshot(), Pool: o})
	blocker := newBlocker(t, steps.Unmet{Step: PoolConditions, Object: t.Pool, Condition: c}, cmp.Or(reason, ByPreflight))
	r.Blockers = append(r.Blockers, blocker)
	return &r.Blockers[len(r.Blockers)-1]
}

// Diagnose does nothing, as Stuck and Overdue are already set.
//
// Deprecated: A Report is complete.
func (*Report) Diagnose(...time.Time) {}
