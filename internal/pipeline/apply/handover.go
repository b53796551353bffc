package apply

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/flux"
)

// handover decides about an object that is still delivered, perhaps by another unit or
// another Helm release.
func (options Options) handover(was target.Member, head []target.Member) fate {
	unit := was.Unit
	o := was.Object.Object
	if !hasController(unit) || unit.Dormant {
		return fate{}
	}

	staysInUnit := slices.ContainsFunc(head, func(m target.Member) bool { return m.Unit == unit.Peer })
	if !staysInUnit {
		return options.adoption(was, head[0].Unit)
	}

	if prunedOutdated(unit, o) == Delete {
		return fate{MayDelete, outdatedSync(unit)}
	}
	if why := reinstalled(unit); why != "" && !uninstallKeeps(o) {
		return fate{Recreate, why}
	}
	if becomesHelmHook(was, head) && !helmKeeps(o) {
		return fate{Delete, "it becomes a Helm hook, so the upgrade of " + unit.String() + " removes it from the release"}
	}
	return fate{}
}

// adoption decides about an object that moves to another unit. The old one may delete it first.
func (options Options) adoption(was target.Member, adopter *target.Unit) fate {
	sameUnitInCluster := was.Unit.Peer == nil && adopter.ID == was.Unit.ID
	if sameUnitInCluster {
		return fate{}
	}

	unadopted := options.fateOf(was.Unit, was.Object.Object)
	if unadopted.action < MayDelete {
		return fate{}
	}
	return fate{MayDelete, unadopted.why + "; that races with its adoption by " + adopter.String()}
}

// becomesHelmHook reports whether an ordinary object of a HelmRelease is now one of its hooks.
func becomesHelmHook(was target.Member, head []target.Member) bool {
	if !byHelmController(was.Unit) || chart.IsHelmHook(was.Object.Object) {
		return false
	}
	return slices.ContainsFunc(head, func(m target.Member) bool { return m.Unit == was.Unit.Peer && chart.IsHelmHook(m.Object.Object) })
}

// reinstalled says why helm-controller uninstalls a release before it installs it again.
func reinstalled(was *target.Unit) string {
	if !byHelmController(was) {
		return ""
	}

	now := was.Peer
	inPlace := now.Definition.Find("spec", "upgrade", "chartNameChangeStrategy").Text() == "InPlaceUpdate"
	switch {
	case releaseOf(was) != releaseOf(now):
		return was.String() + " has another release name or namespace, so it is uninstalled first"
	case was.Chart == "" || now.Chart == "":
		return ""
	case was.Chart != now.Chart && !inPlace:
		return was.String() + " has a chart of another name, so it is uninstalled first"
	}
	return ""
}

// releaseID is what Helm knows a release by.
type releaseID struct{ name, namespace, storageNamespace string }

func releaseOf(u *target.Unit) releaseID {
	o := u.Definition.Object
	name, namespace := flux.ReleaseName(o)
	return releaseID{name, namespace, cmp.Or(o.Find("spec", "storageNamespace").Text(), o.Namespace)}
}

// leavesBundle decides about an object that Rancher Fleet delivered. Each bundle is a Helm
// release, which deletes what it no longer has, and is uninstalled when it is renamed.
func leavesBundle(was target.Member, head []target.Member) fate {
	bundle := was.Unit.Bundle
	if bundle == "" || helmKeeps(was.Object.Object) {
		return fate{}
	}
	if slices.ContainsFunc(head, func(m target.Member) bool { return m.Unit.Bundle == bundle }) {
		return fate{}
	}
	return fate{MayDelete, "it leaves the Rancher Fleet bundle " + bundle + ", whose Helm release may delete it"}
}
