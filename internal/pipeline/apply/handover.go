package apply

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/flux"
)

// effectOfHandover decides whether an object that both revisions render is deleted on the way from one to
// the other. If a pool moves from Kustomization a to Kustomization b, a may prune it before b adopts it.
// And if a HelmRelease gets another releaseName, helm-controller first uninstalls the old release.
//
// base is the object with the unit that applied it. head has several if the name is now defined twice.
func (options Options) effectOfHandover(base target.DeliveredObject, head []target.DeliveredObject) effect {
	unit := base.Unit
	o := base.Object.Object
	if !hasController(unit) || unit.Undelivered {
		return effect{}
	}

	staysInUnit := slices.ContainsFunc(head, func(rendered target.DeliveredObject) bool { return rendered.Unit == unit.OtherSide })
	if !staysInUnit {
		return options.effectOfAdoption(base, head[0].Unit)
	}

	// The unit may sync the new files while it still has its old spec, such as an old path.
	if actionOfOldDefinition(unit, o) == Delete {
		return effect{MayDelete, earlyPruneReason(unit)}
	}
	if why := whyReinstalled(unit); !why.IsZero() && !helmKeepsOnUninstall(o) {
		return effect{Recreate, why}
	}
	if becomesHelmHook(base, head) && !helmKeeps(o) {
		return effect{Delete, becomesHook.With(unit.String())}
	}
	return effect{}
}

// effectOfAdoption handles an object that moves to another unit. The old unit may delete it first.
func (options Options) effectOfAdoption(base target.DeliveredObject, adopter *target.Unit) effect {
	if target.IsSameDefinition(base.Unit, adopter) {
		return effect{}
	}

	withoutAdoption := options.effectOfRemoval(base.Unit, base.Object.Object)
	if !withoutAdoption.action.mayDelete() {
		return effect{}
	}
	adopterName := adopter.String()
	if base.Unit.OtherSide == nil && adopter.ID == base.Unit.ID {
		adopterName = "another " + adopterName // The reason has just said that the first is removed.
	}
	return effect{MayDelete, deletedBeforeAdoption.With(withoutAdoption.why, adopterName)}
}

// becomesHelmHook reports whether an ordinary object of a HelmRelease is now one of its hooks.
func becomesHelmHook(base target.DeliveredObject, head []target.DeliveredObject) bool {
	if !byHelmController(base.Unit) || chart.IsHelmHook(base.Object.Object) {
		return false
	}
	return slices.ContainsFunc(head, func(rendered target.DeliveredObject) bool {
		return rendered.Unit == base.Unit.OtherSide && chart.IsHelmHook(rendered.Object.Object)
	})
}

// whyReinstalled says why helm-controller uninstalls a release before installing it again, or returns no reason.
func whyReinstalled(base *target.Unit) wording.Reason {
	if !byHelmController(base) {
		return wording.Reason{}
	}

	head := base.OtherSide
	inPlace := head.Definition.Find("spec", "upgrade", "chartNameChangeStrategy").Text() == "InPlaceUpdate"
	switch {
	case releaseOf(base) != releaseOf(head):
		return releaseRenamed.With(base.String())
	case base.Chart == "" || head.Chart == "":
		return wording.Reason{}
	case base.Chart != head.Chart && !inPlace:
		return chartRenamed.With(base.String())
	}
	return wording.Reason{}
}

type releaseID struct{ name, namespace, storageNamespace string }

func releaseOf(u *target.Unit) releaseID {
	o := u.Definition.Object
	name, namespace := flux.ReleaseName(o)
	return releaseID{name, namespace, cmp.Or(o.Find("spec", "storageNamespace").Text(), o.Namespace)}
}

// effectOfLeavingBundle handles an object that Rancher Fleet delivered. Each bundle is a Helm release,
// which deletes what it no longer has, and is uninstalled when it is renamed.
func effectOfLeavingBundle(base target.DeliveredObject, head []target.DeliveredObject) effect {
	bundle := base.Unit.Bundle
	if bundle == "" || helmKeeps(base.Object.Object) {
		return effect{}
	}
	if slices.ContainsFunc(head, func(rendered target.DeliveredObject) bool { return rendered.Unit.Bundle == bundle }) {
		return effect{}
	}
	return effect{MayDelete, leavesBundle.With(bundle)}
}
