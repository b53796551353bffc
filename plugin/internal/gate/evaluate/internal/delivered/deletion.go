package delivered

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/capacity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/scope"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// deletion is what happens to an object that machines do not outlive.
type deletion struct {
	*apply.Outcome
	// action is MayDelete, Delete or Recreate, and Unchanged if the object stays.
	action apply.Action
	why    string
}

// deletions knows which objects of a management cluster are deleted.
type deletions struct {
	of *pipeline.Scope
	// refused are the objects whose update the API server refuses.
	refused map[model.Reference]bool
	// failing are the units that deliver a refused object or pool.
	failing map[*target.Unit]bool
}

func newDeletions(of *pipeline.Scope, pools []verdict.Pool, refused map[model.Reference]bool) deletions {
	refs := slices.Collect(maps.Keys(refused))
	for _, p := range pools {
		if p.Rolls == rollout.Refused {
			refs = append(refs, verdict.DefinitionOf(p.Rollout))
		}
	}

	failing := map[*target.Unit]bool{}
	for _, ref := range refs {
		if o := of.Outcome(ref); o != nil && len(o.Head) > 0 {
			failing[o.Head[0].Unit] = true
		}
	}
	return deletions{of: of, refused: refused, failing: failing}
}

// deletedOwner finds the most certain deletion that takes the machines of a pool along: that
// of the pool itself, of its Cluster, or of the infrastructure that they run on.
func (d deletions) deletedOwner(r *rollout.Rollout) deletion {
	own := d.of.Outcome(verdict.DefinitionOf(r))
	worst := d.deletionOf(own, r.Rolls == rollout.Refused)
	if own != nil && own.Action == apply.Create {
		return worst
	}
	owners := []model.Reference{verdict.ClusterOf(r)}
	for _, input := range r.Inputs {
		if role := kinds.RoleOfPart(input.GroupKind); role == kinds.InfrastructurePool || role == kinds.InfrastructureCluster {
			owners = append(owners, input)
		}
	}
	for _, ref := range owners {
		if other := d.deletionOf(d.of.Outcome(ref), false); other.action > worst.action {
			worst = other
		}
	}
	return worst
}

// deletionOf also finds the refused updates that the controller answers with a deletion.
func (d deletions) deletionOf(o *apply.Outcome, verdictRefuses bool) deletion {
	if o == nil {
		return deletion{}
	}

	refused := verdictRefuses || d.refused[o.Reference]
	switch {
	case o.Action >= apply.Delete:
		return deletion{o, o.Action, o.Why}
	case o.Forced != "" && refused:
		return deletion{o, apply.Delete, o.Forced}
	case o.Uninstalls != "" && d.failing[o.Head[0].Unit]:
		return deletion{o, apply.Delete, o.Uninstalls}
	case o.Action == apply.MayDelete:
		return deletion{o, o.Action, o.Why}
	}
	return deletion{}
}

func markDeleted(r verdict.Pool, owner deletion) {
	why := owner.why
	if owner.Kind != r.Kind && !owner.WithContainer {
		why = owner.Kind + " " + owner.Name + " is deleted: " + why
	}
	r.Revise(verdict.Revision{Rolls: rollout.Yes, How: rollout.Deleted, Reason: why})
	r.Because = removal(owner.Outcome, why)
}

// markMayBeDeleted keeps a verdict that fails the gate anyway, since that one is certain.
func markMayBeDeleted(r verdict.Pool, owner deletion) {
	to := verdict.Revision{Rolls: r.Rolls, How: r.How, Reason: owner.why}
	needsApproval := r.Rolls == rollout.Yes && gate.NeedsApproval(*r.Rollout)
	failsGate := r.Rolls == rollout.Refused || needsApproval
	if !failsGate || r.UnderWay {
		to.Rolls = rollout.Unknown
		to.How = rollout.Deleted
		r.Because = removal(owner.Outcome, owner.why)
		r.UnderWay = false
	}
	r.Revise(to)

	if last := scope.LastManifest(owner.Outcome); last.Kind == r.Kind && !last.Find("spec").Exists() {
		r.Machines = nil // an inventory gave only its name
	}
}

func possibleDeletion(owner deletion) model.NotEvaluated {
	return model.NotEvaluated{
		ID: removedID, Object: owner.Old[0].Ref(), Because: "its machines may be deleted: " + owner.why,
		How: "make sure that this is intended; to keep it, make two commits: first switch pruning off for it, and after that has synced, move or remove it",
	}
}

// removal is the cause of a deletion. It points at the unit if that is removed, else at
// the manifest, wherever that last was.
func removal(o *apply.Outcome, why string) []rollout.Cause {
	last := scope.LastManifest(o)
	at := last.At(last.Get("metadata", "name"))
	if len(o.Head) == 0 && len(o.Base) > 0 {
		if u := o.Base[0].Unit; u.Definition != nil && u.Peer == nil {
			at = u.Position()
		}
	}
	return []rollout.Cause{{Path: "metadata.name", From: o.Name, Position: at, Via: []string{why}}}
}

// DeletedRequirements lists the Secrets, hosts and IP pools that are, or may be, deleted.
// New machines may need them.
func DeletedRequirements(of *pipeline.Scope, lost LostUnits) []*model.Object {
	var out []*model.Object
	for _, o := range of.Outcomes() {
		leaves := o.Action >= apply.MayDelete && len(o.Desired) == 0
		if !leaves || lost.Hold(o) {
			continue
		}
		if capacity.Counts(o.GroupKind) || slices.Contains(kinds.DataHolders, o.GroupKind) {
			out = append(out, o.Old...)
		}
	}
	return out
}
