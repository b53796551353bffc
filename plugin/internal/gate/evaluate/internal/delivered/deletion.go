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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/syncplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// A pool can lose its machines without rolling. This file finds these ways:
//
//   - The sync prunes the pool, its Cluster or their infrastructure object.
//   - The API server refuses an update, and Flux or Argo CD, told to force it, recreates the object.
//   - The API server refuses any object of a release, and the controller then uninstalls the release.

// deletion is the deletion of an object that takes machines with it. The zero value means that there is none.
type deletion struct {
	object *apply.Outcome
	// action is, by increasing severity, Unchanged, MayDelete, Delete or Recreate.
	action apply.Action
	why    wording.Reason
}

func (d deletion) isCertain() bool { return d.action >= apply.Delete }

func (d deletion) isOnlyPossible() bool { return d.action == apply.MayDelete }

// mayRecreate reports whether an object that stays in git may be deleted, as with Force=true,Replace=true. Its
// owner does not protect it from that.
func (d deletion) mayRecreate() bool {
	return d.action >= apply.MayDelete && len(d.object.RenderedInHead) > 0
}

// deletions knows which objects of a management cluster are deleted.
type deletions struct {
	scope   *pipeline.Scope
	refused map[model.Reference]bool
	// failingUnits are the releases and Kustomizations that deliver a refused object or pool.
	failingUnits map[*target.Unit]bool
	// byNewForce are the possible deletions that follow from the refusal of an earlier commit.
	byNewForce map[model.Reference]deletion
}

func newDeletions(in Input, pools []verdict.Pool) deletions {
	scope, refused := in.Mgmt.Scope, in.Refused
	refs := slices.Collect(maps.Keys(refused))
	for _, p := range pools {
		if p.Rolls == rollout.Refused {
			refs = append(refs, verdict.DefinitionOf(p.Rollout))
		}
	}

	failingUnits := map[*target.Unit]bool{}
	for _, ref := range refs {
		if o := scope.Outcome(ref); o != nil && len(o.RenderedInHead) > 0 {
			failingUnits[o.RenderedInHead[0].Unit] = true
		}
	}
	return deletions{scope: scope, refused: refused, failingUnits: failingUnits, byNewForce: deletionsByNewForce(scope, in.MayBeStuck)}
}

// deletionsOfMachines lists what may delete the machines of a pool: the deletion of the pool itself, of its
// Cluster, or of the infrastructure that they run on. The list is never empty, but may have zero values.
func (d deletions) deletionsOfMachines(r *rollout.Rollout) []deletion {
	own := d.scope.Outcome(verdict.DefinitionOf(r))
	causes := []deletion{d.deletionOf(own, r.Rolls == rollout.Refused)}
	if own != nil && own.Action == apply.Create {
		return causes // A new pool has no machines to lose with its Cluster.
	}
	clusterAndInfrastructure := []model.Reference{verdict.ClusterOf(r)}
	for _, input := range r.Inputs {
		if role := kinds.RoleOfPart(input.GroupKind); role == kinds.InfrastructurePool || role == kinds.InfrastructureCluster {
			clusterAndInfrastructure = append(clusterAndInfrastructure, input)
		}
	}
	for _, ref := range clusterAndInfrastructure {
		const refusedByVerdict = false
		causes = append(causes, d.deletionOf(d.scope.Outcome(ref), refusedByVerdict))
	}
	return causes
}

// mostCertain returns the first of the most severe deletions.
func mostCertain(causes []deletion) deletion {
	return slices.MaxFunc(causes, func(a, b deletion) int { return cmp.Compare(a.action, b.action) })
}

// unprunedAmong returns the object of the most certain deletion if Argo CD is expected to leave it in the
// cluster, and nothing else may delete the machines. Otherwise it returns nil.
func unprunedAmong(causes []deletion) *apply.Unpruned {
	deciding := mostCertain(causes)
	for _, cause := range causes {
		// A forced update has another action than its outcome, and deletes an object despite its owner.
		isUnpruned := apply.UnprunedOf(cause.object) != nil && cause.action == cause.object.Action
		if cause.action >= apply.MayDelete && !isUnpruned {
			return nil
		}
	}
	return apply.UnprunedOf(deciding.object)
}

// ownerState says whether an owner keeps a pool's machines running. That Argo CD leaves an object in the
// cluster does not save the machines of a pool that stays in git, and that an edit rolls.
func (d deletions) ownerState(r *rollout.Rollout, causes []deletion) approval.OwnerState {
	own, deciding := d.scope.Outcome(verdict.DefinitionOf(r)), mostCertain(causes)
	isUnpruned := unprunedAmong(causes) != nil
	rolls := own != nil && len(own.RenderedInHead) > 0 && gate.NeedsApproval(*r) && (r.Replaces() || len(r.Because) > 0)
	switch {
	case isUnpruned && rolls && (len(deciding.object.RenderedInHead) == 0 || swapsInfrastructurePool(own)):
		return approval.OwnerStaysDuringRollout
	case isUnpruned:
		return approval.OwnerStays
	case d.mayLoseOwner(r), slices.ContainsFunc(causes, deletion.mayRecreate):
		return approval.OwnerDeleted
	case rolls && deciding.action < apply.MayDelete && swapsInfrastructurePool(own):
		return approval.OwnerStaysDuringRollout // A preflight does not see that the old object has left git.
	}
	return approval.OwnerIrrelevant
}

func swapsInfrastructurePool(pool *apply.Outcome) bool {
	after := lists.FlatMap(pool.Desired, kinds.Parts)
	return slices.ContainsFunc(lists.FlatMap(pool.Old, kinds.Parts), func(old kinds.Part) bool {
		return old.Role == kinds.InfrastructurePool && !slices.ContainsFunc(after, func(p kinds.Part) bool { return p.Reference == old.Reference })
	})
}

// mayLoseOwner reports whether a pool's cluster, Namespace or CRD may be deleted, which takes the pool along.
func (d deletions) mayLoseOwner(r *rollout.Rollout) bool {
	const refusedByVerdict = false
	cluster := d.deletionOf(d.scope.Outcome(verdict.ClusterOf(r)), refusedByVerdict)
	return cluster.action >= apply.MayDelete || apply.MayLoseContainer(d.scope.Outcome(verdict.DefinitionOf(r)))
}

// deletionOf returns the deletion of an object, if any. That includes a refused update which the
// controller answers by deleting the object, as under force.
func (d deletions) deletionOf(o *apply.Outcome, refusedByVerdict bool) deletion {
	if o == nil {
		return deletion{}
	}

	refused := refusedByVerdict || d.refused[o.Reference]
	switch {
	case syncplan.Deletes(o) && slices.ContainsFunc(o.Old, model.JoinsDocuments):
		return deletion{o, apply.MayDelete, o.Why} // It has the kind of one object and the name of another.
	case syncplan.Deletes(o):
		return deletion{o, o.Action, o.Why}
	case !o.WhyDeletedIfRefused.IsZero() && refused:
		return deletion{o, apply.Delete, o.WhyDeletedIfRefused}
	case !o.WhyUninstalledIfRefused.IsZero() && d.failingUnits[o.RenderedInHead[0].Unit]:
		return deletion{o, apply.Delete, o.WhyUninstalledIfRefused}
	case o.Action == apply.MayDelete:
		return deletion{o, o.Action, o.Why}
	}
	return d.byNewForce[o.Reference]
}

// DeletedRequirements lists the Secrets, hosts and IP pools that are, or may be, deleted.
// New machines may need them.
func DeletedRequirements(scope *pipeline.Scope, withoutOutput UnitsWithoutOutput) []*model.Object {
	var out []*model.Object
	for _, o := range scope.Outcomes() {
		isRemoved := o.MayBeDeleted() && len(o.Desired) == 0
		if !isRemoved || withoutOutput.ExplainsAbsence(o) {
			continue
		}
		if capacity.IsCountedKind(o.GroupKind) || slices.Contains(kinds.SecretAndConfigMapKinds, o.GroupKind) {
			out = append(out, o.Old...)
		}
	}
	return out
}
