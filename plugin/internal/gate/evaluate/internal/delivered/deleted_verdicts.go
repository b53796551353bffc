package delivered

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/syncplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// markDeleted overrides the verdict of a pool whose machines a sync certainly deletes, as by pruning its Cluster.
func markDeleted(pool verdict.Pool, cause deletion) {
	why := cause.why
	if cause.isOfOwner(pool) {
		phrase := ownerDeleted
		if pool.Unpruned {
			phrase.Text = "%s %s is removed: %s"
		}
		why = phrase.With(cause.object.Kind, cause.object.Name, why)
	}
	pool.Because = deletionCause(cause.object, why.String())
	pool.Revise(verdict.Revision{Rolls: rollout.Yes, How: rollout.Deleted, Reason: why, Edits: pool.Because})
}

// isOfOwner reports whether the reason is about another object than the pool, such as its Cluster, and so must be
// preceded by that object's name. The reason for a deleted Namespace or CRD names its object itself.
func (d deletion) isOfOwner(pool verdict.Pool) bool {
	return d.object.Kind != pool.Kind && !d.object.DeletedWithContainer()
}

// ownerDeleted is for a pool that is deleted with another object, such as its Cluster. Baselines store
// a hash of the key, so edit only the text.
var ownerDeleted = wording.Phrase{
	Key:  "%s %s is deleted: %s",
	Text: "%s %s is deleted: %s",
}

// markMayBeDeleted makes a pool's verdict unknown. It keeps a certain verdict that fails the gate
// anyway, unless that is about a rollout which began before this change (UnderWay).
func markMayBeDeleted(pool verdict.Pool, cause deletion) {
	// Baselines store the key of the reason, so only the text of the cause names the object.
	why := cause.why.String()
	if owner := cause.object.Kind + " " + cause.object.Name; cause.isOfOwner(pool) && !wording.Mentions(why, owner) {
		why = owner + ": " + why
	}
	revised := verdict.Revision{Rolls: pool.Rolls, How: pool.How, Reason: cause.why, Edits: deletionCause(cause.object, why)}
	needsApproval := pool.Rolls == rollout.Yes && gate.NeedsApproval(*pool.Rollout)
	failsGate := pool.Rolls == rollout.Refused || needsApproval
	if !failsGate || pool.UnderWay {
		revised.Rolls = rollout.Unknown
		revised.How = rollout.Deleted
		pool.Because = revised.Edits
		pool.UnderWay = false
	}
	pool.Revise(revised)

	if last := syncplan.LastManifest(cause.object); last.Kind == pool.Kind && !last.Find("spec").Exists() {
		pool.Machines = nil // The object is known only by its name in an inventory, so its size is unknown.
	}
}

func possibleDeletionNote(cause deletion, remedy string) model.NotEvaluated {
	return model.NotEvaluated{
		ID: model.RemovalNoteID, Object: cause.object.Old[0].Ref(), Because: "its machines may be deleted: " + cause.why.String(),
		How: remedy,
	}
}

// WithoutDeletionNote drops the note that an object may be deleted, for a caller that has better advice.
func WithoutDeletionNote(notes []model.NotEvaluated, ref model.Reference) []model.NotEvaluated {
	return slices.DeleteFunc(notes, func(n model.NotEvaluated) bool {
		return n.ID == model.RemovalNoteID && n.Object != nil && n.Object.Reference() == ref
	})
}

// deletionCause points at the HelmRelease or Kustomization if the change removes that, or else at the
// last place of the object's manifest.
func deletionCause(o *apply.Outcome, why string) []rollout.Cause {
	last := syncplan.LastManifest(o)
	at := last.At(last.Get("metadata", "name"))
	if len(o.RenderedInHead) == 0 && len(o.RenderedInBase) > 0 {
		applier := o.RenderedInBase[0].Unit
		isFluxOrArgo, isRemoved := applier.Definition != nil, applier.OtherSide == nil
		if isFluxOrArgo && isRemoved {
			at = applier.Position()
		}
	}
	return []rollout.Cause{{Path: "metadata.name", From: o.Name, Position: at, Via: []string{why}}}
}
