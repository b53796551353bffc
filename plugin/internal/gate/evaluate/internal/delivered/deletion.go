package delivered

import (
	"cmp"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/capacity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/syncplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// deletion is the deletion of an object that takes machines with it. Its Outcome is what a sync does to
// the object.
type deletion struct {
	*apply.Outcome
	// action is MayDelete, Delete or Recreate, and Unchanged if the object stays.
	action apply.Action
	why    wording.Reason
}

// deletions knows which objects of a management cluster are deleted.
type deletions struct {
	plan    *pipeline.Scope
	refused map[model.Reference]bool
	// failingUnits are the units that deliver a refused object or pool.
	failingUnits map[*target.Unit]bool
}

func newDeletions(plan *pipeline.Scope, pools []verdict.Pool, refused map[model.Reference]bool) deletions {
	refs := slices.Collect(maps.Keys(refused))
	for _, p := range pools {
		if p.Rolls == rollout.Refused {
			refs = append(refs, verdict.DefinitionOf(p.Rollout))
		}
	}

	failingUnits := map[*target.Unit]bool{}
	for _, ref := range refs {
		if o := plan.Outcome(ref); o != nil && len(o.RenderedInHead) > 0 {
			failingUnits[o.RenderedInHead[0].Unit] = true
		}
	}
	return deletions{plan: plan, refused: refused, failingUnits: failingUnits}
}

// deletionOfMachines finds the most certain deletion that deletes the machines of a pool: that of the pool
// itself, of its Cluster, or of the infrastructure that they run on.
func (d deletions) deletionOfMachines(r *rollout.Rollout) deletion {
	own := d.plan.Outcome(verdict.DefinitionOf(r))
	mostCertain := d.deletionOf(own, r.Rolls == rollout.Refused)
	if own != nil && own.Action == apply.Create {
		return mostCertain
	}
	clusterAndInfrastructure := []model.Reference{verdict.ClusterOf(r)}
	for _, input := range r.Inputs {
		if role := kinds.RoleOfPart(input.GroupKind); role == kinds.InfrastructurePool || role == kinds.InfrastructureCluster {
			clusterAndInfrastructure = append(clusterAndInfrastructure, input)
		}
	}
	for _, ref := range clusterAndInfrastructure {
		const refusedByVerdict = false
		if other := d.deletionOf(d.plan.Outcome(ref), refusedByVerdict); other.action > mostCertain.action {
			mostCertain = other
		}
	}
	return mostCertain
}

// deletionOf returns the deletion of an object, if any. That includes a refused update which the
// controller answers by deleting the object, as under force.
func (d deletions) deletionOf(o *apply.Outcome, refusedByVerdict bool) deletion {
	if o == nil {
		return deletion{}
	}

	refused := refusedByVerdict || d.refused[o.Reference]
	switch {
	case syncplan.Deletes(o):
		return deletion{o, o.Action, o.Why}
	case !o.WhyDeletedIfRefused.IsZero() && refused:
		return deletion{o, apply.Delete, o.WhyDeletedIfRefused}
	case !o.WhyUninstalledIfRefused.IsZero() && d.failingUnits[o.RenderedInHead[0].Unit]:
		return deletion{o, apply.Delete, o.WhyUninstalledIfRefused}
	case o.Action == apply.MayDelete:
		return deletion{o, o.Action, o.Why}
	}
	return deletion{}
}

// ownerDeleted is for a pool that is deleted with another object, such as its Cluster. Baselines store
// a hash of the key, so edit only the text.
var ownerDeleted = wording.Phrase{
	Key:  "%s %s is deleted: %s",
	Text: "%s %s is deleted: %s",
}

func markDeleted(r verdict.Pool, cause deletion) {
	why := cause.why
	if cause.Kind != r.Kind && !cause.DeletedWithContainer() {
		why = ownerDeleted.With(cause.Kind, cause.Name, why)
	}
	r.Because = deletionCause(cause.Outcome, why)
	r.Revise(verdict.Revision{Rolls: rollout.Yes, How: rollout.Deleted, Reason: why, Edits: r.Because})
}

// markMayBeDeleted makes a pool's verdict unknown. It keeps a certain verdict that fails the gate
// anyway, unless that is about a rollout which began before this change (UnderWay).
func markMayBeDeleted(r verdict.Pool, cause deletion) {
	revised := verdict.Revision{Rolls: r.Rolls, How: r.How, Reason: cause.why, Edits: deletionCause(cause.Outcome, cause.why)}
	needsApproval := r.Rolls == rollout.Yes && gate.NeedsApproval(*r.Rollout)
	failsGate := r.Rolls == rollout.Refused || needsApproval
	if !failsGate || r.UnderWay {
		revised.Rolls = rollout.Unknown
		revised.How = rollout.Deleted
		r.Because = revised.Edits
		r.UnderWay = false
	}
	r.Revise(revised)

	if last := syncplan.LastManifest(cause.Outcome); last.Kind == r.Kind && !last.Find("spec").Exists() {
		r.Machines = nil // an inventory gave only its name
	}
}

func possibleDeletionNote(cause deletion) model.NotEvaluated {
	return model.NotEvaluated{
		ID: removedID, Object: cause.Old[0].Ref(), Because: "its machines may be deleted: " + cause.why.String(),
		How: cmp.Or(cause.DeletionRemedy, "make sure that you want to delete these machines; to keep them, first switch off pruning for the object, and move or remove its manifest only after that commit has synced"),
	}
}

// WithoutDeletionNote drops the note that an object may be deleted, for a caller that has better advice.
func WithoutDeletionNote(notes []model.NotEvaluated, ref model.Reference) []model.NotEvaluated {
	return slices.DeleteFunc(notes, func(n model.NotEvaluated) bool {
		return n.ID == removedID && n.Object != nil && n.Object.Reference() == ref
	})
}

// deletionCause points at the unit if that is removed, or else at the last place of the manifest.
func deletionCause(o *apply.Outcome, why wording.Reason) []rollout.Cause {
	last := syncplan.LastManifest(o)
	at := last.At(last.Get("metadata", "name"))
	if len(o.RenderedInHead) == 0 && len(o.RenderedInBase) > 0 {
		if u := o.RenderedInBase[0].Unit; u.Definition != nil && u.OtherSide == nil {
			at = u.Position()
		}
	}
	return []rollout.Cause{{Path: "metadata.name", From: o.Name, Position: at, Via: []string{why.String()}}}
}

// DeletedRequirements lists the Secrets, hosts and IP pools that are, or may be, deleted.
// New machines may need them.
func DeletedRequirements(plan *pipeline.Scope, withoutOutput UnitsWithoutOutput) []*model.Object {
	var out []*model.Object
	for _, o := range plan.Outcomes() {
		isRemoved := syncplan.MayDelete(o) && len(o.Desired) == 0
		if !isRemoved || withoutOutput.ExplainsAbsence(o) {
			continue
		}
		if capacity.IsCountedKind(o.GroupKind) || slices.Contains(kinds.SecretAndConfigMapKinds, o.GroupKind) {
			out = append(out, o.Old...)
		}
	}
	return out
}
