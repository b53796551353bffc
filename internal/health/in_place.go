package health

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/text"
)

// addInPlaceNotes adds what the health of a NodePool does not say about its update in place.
func (r *Report) addInPlaceNotes(analysis cause.Analysis) {
	a := &r.Assessment
	a.RevertNotes = text.RevertNotes(analysis.Tree)
	a.Notes = append(a.Notes, a.RevertNotes...)

	if a.Health == Progressing && steps.InPlaceDrainMayBeHidden(analysis.Input, analysis.Steps) {
		a.Notes = append(a.Notes, hiddenDrainNote(r))
		a.NeedsWorkloadCluster = true
	}
}

// refineInPlaceUpdate takes the progress of an update in place from an assessment that has read the Nodes. It
// drops the notes for which that assessment has better ones.
func (r *Report) refineInPlaceUpdate(refined *Report) {
	a := &r.Assessment
	a.Notes = slices.DeleteFunc(slices.Clone(a.Notes), func(note string) bool {
		return note == hiddenDrainNote(r) || slices.Contains(a.RevertNotes, note)
	})
	a.RevertNotes = refined.Assessment.RevertNotes

	r.inPlaceUpdate = refined.inPlaceUpdate
	r.machineSteps = refined.machineSteps
	if updated := refined.Assessment; updated.Health == a.Health {
		a.Counts = updated.Counts
		a.Summary = updated.Summary
		a.Obstacle = updated.Obstacle
	}
}

// hiddenDrainNote returns text.HiddenDrainNote for one pool. It names the pool, because a table lists the notes of all
// pools together.
func hiddenDrainNote(r *Report) string {
	return "in NodePool " + r.Pool.Name + ", " + text.HiddenDrainNote
}
