package hooks

import (
	"context"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/argocd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Plan is what Flux or Argo CD is about to apply, and what it applied before. It has each
// Kustomization, HelmRelease or Application twice: as the new revision renders it, and as the cluster
// has it. An object that is in a live inventory but is no longer rendered may be pruned.
type Plan struct {
	// NotEvaluated says how a change can reach machines without being checked.
	NotEvaluated []model.NotEvaluated
	// Notes name the pools that have left an Application and keep running. Compare sets them.
	Notes []string
	// IdleReleases counts the HelmReleases that are left out because they will not be upgraded.
	IdleReleases int

	// units has one entry for each Kustomization, HelmRelease or Application, with the objects that it renders.
	units []*render.Unit
	// owners are their live counterparts, with the inventories of what they applied.
	owners []*inventoryOwner
	// secrets are the live Secrets that hold variables or values.
	secrets []*model.Object
	// unusedSecrets are the Secrets of an Application that no machine reads.
	unusedSecrets []*model.Object
	// unchangedUnits marks the units whose spec, source and values are already in the cluster.
	unchangedUnits map[render.ID]bool
	// uneditedInputs marks the values and sources of HelmReleases that are already in the cluster.
	uneditedInputs map[model.Reference]bool
}

// Desired returns the rendered objects.
func (p *Plan) Desired() *model.Snapshot { return objectsOf(p.units) }

func objectsOf(units []*render.Unit) *model.Snapshot {
	return (&pipeline.Side{Extra: units}).Snapshot()
}

// Objects lists everything that the sync applies, except the hooks of Argo CD.
func (p *Plan) Objects() []*render.Object {
	var out []*render.Object
	for _, u := range p.units {
		for _, o := range u.Objects {
			if u.Kind != manifest.Application.Kind || argocd.SyncRoleOf(o.Object) == argocd.SyncApplies {
				out = append(out, o)
			}
		}
	}
	for _, secret := range p.unusedSecrets {
		out = append(out, &render.Object{Object: secret})
	}
	return out
}

// LiveBase reads the live versions of the given objects, and the live objects that they depend on.
type LiveBase func(context.Context, *model.Snapshot) (*model.Snapshot, error)

// Compare compares the plan with the cluster, including the objects that the sync may prune. unexamined
// has the removed objects whose content is needed and unknown.
func (p *Plan) Compare(ctx context.Context, cluster *source.Cluster, liveBase LiveBase, settings inventory.Settings) (change *pipeline.Change, unexamined []model.Reference, err error) {
	desired := p.Desired()
	prunable, err := p.prunableObjects(ctx, cluster, desired, settings)
	if err != nil {
		return nil, nil, err
	}
	stored, err := liveBase(ctx, live.WithAbsent(desired, prunable.Objects))
	if err != nil {
		return nil, nil, err
	}
	stored = live.WithAbsent(stored, prunable.Objects, prunable.OnlyNamed)

	// Whether an object is pruned depends on what applied it, so group the live objects by inventory.
	liveByRef := map[model.Reference]*model.Object{}
	for _, o := range stored.All() {
		liveByRef[o.Reference()] = o
	}
	applied := p.appliedUnits(liveByRef, desired)
	if unmanaged := unmanagedPools(prunable.Objects, liveByRef, objectsOf(applied)); len(unmanaged) > 0 {
		unitWithoutController := render.Plain(unmanaged)
		applied = append(applied, unitWithoutController)
	}

	// Plain takes loose objects, and Extra takes units that are already rendered.
	before := &pipeline.Side{Plain: stored, Extra: applied}
	after := &pipeline.Side{Extra: p.units}
	isUnchanged := func(u *render.Unit) bool { return p.unchangedUnits[u.ID] }
	change, err = pipeline.Compare(after, before, pipeline.Mode{Live: true, IsAlreadyApplied: isUnchanged, UneditedInputs: p.uneditedInputs})
	return change, prunable.Unexamined, err
}

// appliedUnits describes the cluster in the same form as the new revision, so that the two can be
// compared: each live Kustomization, HelmRelease or Application, as if it had rendered its inventory.
func (p *Plan) appliedUnits(liveByRef map[model.Reference]*model.Object, desired *model.Snapshot) []*render.Unit {
	var units []*render.Unit
	unitOf := map[*inventoryOwner]*render.Unit{}
	for _, owner := range p.owners { // Parents come before their children.
		unit := &render.Unit{
			ID:                    unitID(owner.Object),
			Definition:            &render.Object{Object: owner.Object},
			Parent:                unitOf[owner.parent],
			ManagementClusterPath: ".",  // A sync has only one cluster,
			Selected:              true, // and all of it is checked.
		}
		unit.ChangeDigest = p.appliedDigest(unit)
		if history := owner.Get("status", "history").Items(); len(history) > 0 {
			unit.Chart = history[0].Get("chartName").Text()
		}

		for _, ref := range owner.inventory {
			object := liveByRef[ref]
			if object == nil || owner.noLongerOwns(object) || inventory.IsFromCRDFolder(owner.GroupKind(), object) {
				continue
			}
			unit.Objects = append(unit.Objects, &render.Object{Object: object})
			if desired.Find(ref) == nil {
				// Record who prunes the object, so that approving that owner's change approves the deletion.
				object.Origin.Unit = unit.Key()
			}
		}
		unitOf[owner] = unit
		units = append(units, unit)
	}
	return units
}

// appliedDigest returns the ChangeDigest for a live unit. pipeline.Compare takes a unit as changed if
// this hash of its inputs differs before and after, but the cluster does not record the old inputs. So
// an unchanged unit borrows the new hash, and any other gets a text that equals no hash.
func (p *Plan) appliedDigest(applied *render.Unit) string {
	for _, rendered := range p.units {
		if rendered.ID == applied.ID && p.unchangedUnits[applied.ID] {
			return rendered.ChangeDigest
		}
	}
	return "live " + applied.Key()
}

// unmanagedPools returns the prunable pools that no inventory lists, such as one that was created by
// hand. They are deleted with their Namespace or CRD.
func unmanagedPools(prunable []*model.Object, liveByRef map[model.Reference]*model.Object, inInventories *model.Snapshot) []*model.Object {
	var pools []*model.Object
	for _, o := range prunable {
		if kinds.IsMachineAPIGroup(o.Group()) && !isCreatedByClusterAPI(o) && inInventories.Find(o.Reference()) == nil {
			pools = append(pools, liveByRef[o.Reference()])
		}
	}
	return pools
}

func unitID(o *model.Object) render.ID {
	return render.ID{Kind: o.Kind, Namespace: o.Namespace, Name: o.Name}
}
