package apply

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// remove decides about an object that only the base delivers.
func (options Options) remove(o *Outcome) {
	for _, m := range o.Base {
		o.escalate(options.fateOf(m.Unit, o.Old[0]))
	}
	if o.Action == Keep {
		o.Desired = []*model.Object{o.keptManifest()}
	}
}

// keptManifest is the state of an object that stays in the cluster. If its file remains and can
// be applied as it is, something unknown may deliver it now, so an edit of that file counts.
func (o *Outcome) keptManifest() *model.Object {
	old := o.Old[0]
	if o.Dormant == nil {
		return copyOf(old)
	}

	needsRendering := len(o.Dormant.Placeholders) > 0 || len(o.Dormant.Sources) != len(old.Sources)
	if needsRendering {
		return copyOf(old)
	}
	return o.Dormant.Object
}

// fateOf decides about an object that a unit of the base delivered and no longer does.
func (options Options) fateOf(was *target.Unit, o *model.Object) fate {
	f := options.fateOnceSynced(was, o)
	if f.action == Keep && mayPruneEarly(was, o) {
		return fate{MayDelete, outdatedSync(was)}
	}
	if f.action != Delete {
		return f
	}

	if exception := options.unseenException(was, o); exception != "" {
		return fate{MayDelete, f.why + ", unless " + exception}
	}
	return f
}

// fateOnceSynced is the fate of an object once every unit has its new definition.
// The first case that applies decides.
func (options Options) fateOnceSynced(was *target.Unit, o *model.Object) fate {
	now := was.Peer
	switch {
	case stopsRendering(was) && isUntrackedCRD(was, o):
		return fate{Keep, now.String() + " no longer renders, and Argo CD does not track a CRD"}
	case !was.Observed && stopsRendering(was):
		return fate{MayDelete, now.String() + " no longer renders, and may no longer deliver it"}
	case !hasController(was):
		return options.fateWithoutController()
	case unbuiltAbove(was) != nil && render.LeadsToPools(was.Unit):
		return fate{MayDelete, unbuiltAbove(was).String() + " no longer renders, and may no longer define " + was.String()}
	case now == nil:
		return options.fateInRemovedUnit(was, o)
	case now.Destination != was.Destination:
		return fate{MayDelete, now.String() + " has another destination"}
	}
	return prune(now, o)
}

// isUntrackedCRD is false for a CRD that brings a label or annotation by which Argo CD may track it.
// Argo CD adds none itself (reposerver/repository/repository.go). Its label can be configured, so a CRD
// that is seen to leave the output still counts as pruned.
func isUntrackedCRD(was *target.Unit, o *model.Object) bool {
	if o.GroupKind() != manifest.CRD || !definedBy(was, manifest.Application) {
		return false
	}
	return !inventory.MayBeTracked(o)
}

func (options Options) fateWithoutController() fate {
	if options.Unowned == Delete {
		return fate{Delete, "it is no longer in the input, and --prune is set"}
	}
	return fate{options.Unowned, "it is no longer in the input, and no known controller says whether it is pruned"}
}

// fateInRemovedUnit decides about an object whose unit has left the repository. It is deleted if
// the unit's definition is deleted from the cluster, and takes its objects with it.
func (options Options) fateInRemovedUnit(was *target.Unit, o *model.Object) fate {
	unit := was.String()
	ofUnit := options.fateOfDefinition(was)
	if ofUnit.action == Keep {
		if was.InputsChanged && prunesUnasked(was) {
			return fate{MayDelete, unit + " is removed from the repository but stays in the cluster, where it still prunes"}
		}
		return fate{Keep, unit + " stays in the cluster: " + ofUnit.why}
	}

	optsOut := fluxKeeps(o) || helmKeeps(o)
	switch {
	case options.Unseen[was.Definition.Reference()] && !optsOut:
		return fate{MayDelete, unit + " is removed, and the base lacks its definition, which says whether its objects go with it"}
	case !goesWithUnit(was, o):
		return fate{Keep, unit + " is removed without its objects"}
	case protectionOf(was, o, "Delete") == doubtful:
		return fate{MayDelete, unit + " is removed" + needsNewerArgoCD("Delete")}
	case ofUnit.action == MayDelete && ofUnit.why != "":
		return fate{MayDelete, unit + " may be removed, which deletes its objects: " + ofUnit.why}
	}
	return fate{ofUnit.action, unit + " is removed, which deletes its objects"}
}

// fateOfDefinition decides about the Kustomization, HelmRelease or Application of a removed unit.
// If a controller delivered it, it is an object like any other. If not, whoever removes
// it from the repository is taken to delete it, and the fate has no reason.
func (options Options) fateOfDefinition(was *target.Unit) fate {
	switch {
	case hasController(was.Owner):
		return options.fateOf(was.Owner, was.Definition.Object)
	case unbuiltAbove(was) != nil, options.removalIsUncertain(was):
		return fate{action: MayDelete}
	}
	return fate{action: Delete}
}

// removalIsUncertain reports whether a definition without a controller may only seem to be removed.
func (options Options) removalIsUncertain(was *target.Unit) bool {
	switch {
	case options.Unowned == Absent:
		return true // the input may be partial
	case was.Owner == nil:
		return false
	}
	return was.Owner.Idle || stopsRendering(was.Owner)
}

// unseenException says what may save an object of a cluster that looks deleted, "" if nothing.
func (options Options) unseenException(was *target.Unit, o *model.Object) string {
	switch {
	case options.Unseen[o.Reference()]:
		return "it opts out: the base has only its name"
	case !was.Observed || was.Peer == nil:
		return ""
	case hidesName(was.Peer, o.GroupKind()):
		return "it is the " + o.Kind + " whose name is not known"
	case hasUnrenderedPart(was.Peer):
		return "the part that is not rendered has it"
	}
	return ""
}
