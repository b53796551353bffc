package compare

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// outcome is what a change does to the machines of one pool. A comparison makes it with unchanged,
// replaces, unknown or refused, and setOutcome writes it into the pool's verdict.
type outcome struct {
	rolls Answer
	// how is the strategy of a rollout, such as Replace or OnDelete.
	how string
	// due is the time of a future rollout, or zero. rolls describes the time until then.
	due time.Time
	// editsNewMachines becomes Rollout.EditsNewMachines.
	editsNewMachines bool
	// causes is empty instead of nil, because JSON reports always have this list.
	causes []Cause
	// machines is the number of affected machines. It is nil if that is the size of the pool.
	machines *int
	notes    []model.NotEvaluated
	refusals []engine.Refusal
}

// unchanged is the outcome of a pool that keeps its machines.
func unchanged() outcome { return outcome{rolls: No, causes: []Cause{}} }

// replaces is the outcome of a pool whose machines are replaced, updated or deleted now.
func replaces(how string, causes []Cause) outcome {
	return outcome{rolls: Yes, how: how, causes: causes}
}

// unknown is the outcome of a pool that cannot be compared. The note says what is missing.
func unknown(note model.NotEvaluated) outcome { return unchanged().inDoubt(note) }

// refused is the outcome of a change that admission rejects. The refusals are those of the pool's own
// object, so there are none if only its Cluster, class or template is rejected.
func refused(refusals []engine.Refusal) outcome {
	return outcome{rolls: Refused, causes: []Cause{}, refusals: refusals}
}

// inDoubt makes the answer unknown. It keeps the strategy and the causes, so that the report can still
// say which edits may replace the machines.
func (o outcome) inDoubt(note model.NotEvaluated) outcome {
	o.rolls = Unknown
	return o.withNote(note)
}

func (o outcome) withNote(note model.NotEvaluated) outcome {
	o.notes = append(slices.Clip(o.notes), note)
	return o
}

func (o outcome) because(causes []Cause) outcome {
	o.causes = causes
	return o
}

func (o outcome) affecting(machines int) outcome {
	o.machines = &machines
	return o
}

// scheduled adds a future rollout, such as that of spec.rollout.after. A zero time adds nothing.
func (o outcome) scheduled(due time.Time, how string) outcome {
	if !due.IsZero() {
		o.due, o.how = due, how
	}
	return o
}

func (o outcome) replacesNowOrLater() bool { return o.rolls == Yes || !o.due.IsZero() }

// writeTo assigns a verdict's Rolls, How, Due and Because together, so that they stay consistent.
func (o outcome) writeTo(r *Rollout) {
	r.Rolls, r.How, r.Due, r.Because = o.rolls, o.how, o.due, o.causes
	r.EditsNewMachines = o.editsNewMachines
	if o.machines != nil {
		r.Machines = o.machines
	}
}

// setOutcome gives the pool its verdict. It adds the outcome's notes to those that the pool has.
func (p *pool) setOutcome(o outcome) {
	o.writeTo(&p.Rollout)
	p.refusals = o.refusals
	for _, note := range o.notes {
		if note.Object == nil {
			note.Object = p.new.Ref()
		}
		p.notes = append(p.notes, note)
	}
}

// currentOutcome returns the pool's outcome, to be amended or given to an equal pool. The notes and
// the size stay with the pool.
func (p *pool) currentOutcome() outcome {
	return outcome{rolls: p.Rolls, how: p.How, due: p.Due, editsNewMachines: p.EditsNewMachines, causes: p.Because, refusals: p.refusals}
}
