package apply

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/flux"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// fate decides about an object that a unit of the base delivered and no longer does.
func (options Options) fate(was *target.Unit, o *checks.Object) (Action, string) {
	action, why := options.fateByHead(was, o)
	early := prunedOutdated(was, o)
	switch {
	case action == Delete && options.Unseen[o.Reference()]:
		return MayDelete, why + ", unless it opts out: the base has only its name"
	case action == Delete && was.Observed && hidesName(was.Peer, o.GroupKind()):
		return MayDelete, why + ", unless it is the " + o.Kind + " whose name is not known"
	case action == Delete && was.Observed && was.Peer != nil && hasUnrenderedPart(was.Peer):
		return MayDelete, why + ", unless the part that is not rendered has it"
	case action == Keep && early == Delete:
		return MayDelete, outdatedSync(was)
	case action == Keep && early == MayDelete && was.Peer != nil:
		return MayDelete, outdatedSync(was)
	}
	return action, why
}

func hasUnrenderedPart(u *target.Unit) bool {
	return slices.ContainsFunc(u.Gaps, func(gap render.Gap) bool { return gap.Extent == render.OnlyListed && !gap.Excluded })
}

// hidesName reports whether a unit, which may be nil, delivers an object of a kind under a name
// that depends on a missing or encrypted value.
func hidesName(u *target.Unit, gk checks.GroupKind) bool {
	if u == nil {
		return false
	}
	names := func(field string) bool { return field == "metadata.name" || field == "metadata.namespace" }
	for _, o := range u.Objects {
		if o.GroupKind() != gk {
			continue
		}
		for _, p := range o.Placeholders {
			if p.Use >= checks.Open && names(p.Field) {
				return true
			}
		}
		if slices.ContainsFunc(o.Opaque, func(field render.Opaque) bool { return names(field.Field) }) {
			return true
		}
	}
	return false
}

// fateByHead is the fate of an object once every unit has its new definition.
func (options Options) fateByHead(was *target.Unit, o *checks.Object) (Action, string) {
	now := was.Peer
	switch {
	case now != nil && !was.Observed && lostOutput(now):
		return MayDelete, now.String() + " no longer renders, and may no longer deliver it"
	case was.Definition == nil && options.Unowned == Delete:
		return Delete, "it is no longer in the input, and --prune is set"
	case was.Definition == nil:
		return options.Unowned, "it is no longer in the input, and no known controller says whether it is pruned"
	case now != nil && now.Destination != was.Destination:
		return MayDelete, now.String() + " has another destination"
	case now != nil:
		return prune(now, o)
	}
	// The unit itself is gone. Removing a definition that nothing delivers means to delete it.
	action, why := Delete, ""
	switch owner := was.Owner; {
	case owner != nil && owner.Definition != nil:
		action, why = options.fate(owner, was.Definition.Object)
	case options.Unowned == Absent, owner != nil && (owner.Idle || owner.Peer != nil && lostOutput(owner.Peer)):
		action = MayDelete
	}
	switch {
	case action == Keep && keepsSyncing(was):
		return MayDelete, was.String() + " is removed from the repository but stays in the cluster, where it still prunes"
	case action == Keep:
		return Keep, was.String() + " stays in the cluster: " + why
	case options.Unseen[was.Definition.Reference()] && !fluxKeeps(o) && !helmKeeps(o):
		return MayDelete, was.String() + " is removed, and the base lacks its definition, which says whether its objects go with it"
	case !cascades(was, o):
		return Keep, was.String() + " is removed without its objects"
	case protectionOf(was, o, "Delete") == doubtful:
		return MayDelete, was.String() + " is removed" + needsNewerArgoCD("Delete")
	case action == MayDelete && why != "":
		return action, was.String() + " may be removed, which deletes its objects: " + why
	}
	return action, was.String() + " is removed, which deletes its objects"
}

// keepsSyncing reports whether a unit that is left behind may lose files that it prunes.
func keepsSyncing(u *target.Unit) bool {
	return u.InputsChanged && prunesUnasked(u)
}

// prunesUnasked reports whether a unit prunes without a manual sync, or may.
func prunesUnasked(u *target.Unit) bool {
	plain := new(checks.Object)
	action, _ := prune(u, plain)
	return action == Delete || prunesAutomatically(u) && protectionOf(u, plain, "Prune") == doubtful
}

// prune decides about an object that a remaining unit no longer renders.
func prune(u *target.Unit, o *checks.Object) (Action, string) {
	spec, gone := u.Definition.Find("spec"), u.String()+" no longer delivers it"
	prunes := true
	switch u.Definition.GroupKind() {
	case manifest.Kustomization:
		if prunes = manifest.True(spec.Find("prune")) && !fluxKeeps(o); !spec.Find("prune").Exists() {
			return MayDelete, gone + ", and does not say whether it prunes"
		}
	case manifest.HelmRelease:
		prunes = !helmKeeps(o)
	case manifest.ApplicationSet:
		// A controller with a policy of its own ignores that of a set, and Argo CD's Helm
		// chart gave it one until version 9.
		policy := spec.Find("syncPolicy", "applicationsSync").Text()
		if prunes = policy != "create-only" && policy != "create-update"; !prunes && !u.OwnPolicy {
			return MayDelete, gone + ", and argocd-cmd-params-cm does not show that its applicationsSync holds"
		}
	case manifest.Application:
		manual := syncsManually(u) || syncOption(u, o, "Prune") == "confirm"
		if prunes = manual || prunesAutomatically(u); !prunes {
			break
		}
		switch protection := protectionOf(u, o, "Prune"); {
		case protection == protected:
			prunes = false
		case protection == doubtful:
			return MayDelete, gone + needsNewerArgoCD("Prune")
		case manual:
			return MayDelete, gone + ", and a manual sync may prune it"
		}
	}
	if prunes {
		return Delete, gone + ", and prunes it"
	}
	return Keep, gone + ", and does not prune it"
}

func syncsManually(application *target.Unit) bool {
	automated := application.Definition.Find("spec", "syncPolicy", "automated")
	return !automated.Exists() || automated.Find("enabled").Text() == "false"
}

func prunesAutomatically(application *target.Unit) bool {
	return !syncsManually(application) && manifest.True(application.Definition.Find("spec", "syncPolicy", "automated", "prune"))
}

// cascades reports whether deleting a unit deletes one of its objects, or may.
func cascades(u *target.Unit, o *checks.Object) bool {
	spec := u.Definition.Find("spec")
	switch u.Definition.GroupKind() {
	case manifest.Kustomization:
		policy := cmp.Or(spec.Find("deletionPolicy").Text(), "MirrorPrune")
		return !fluxKeeps(o) && !manifest.True(spec.Find("suspend")) && policy != "Orphan" && (policy != "MirrorPrune" || spec.Find("prune").Text() != "false")
	case manifest.HelmRelease:
		return !uninstallKeeps(o) && !manifest.True(spec.Find("suspend"))
	case manifest.FluxInstance:
		return false // the operator stops the controllers first
	case manifest.Application:
		finalizes := slices.ContainsFunc(manifest.Texts(u.Definition.Find("metadata", "finalizers")), func(name string) bool {
			return strings.HasPrefix(name, "resources-finalizer.argocd.argoproj.io")
		})
		return finalizes && !helmKeeps(o) && protectionOf(u, o, "Delete") != protected
	}
	return true
}

// handover decides about an object that is still delivered, perhaps by another unit or
// another Helm release.
func (options Options) handover(was target.Member, head []target.Member) (Action, string) {
	unit, o := was.Unit, was.Object.Object
	if unit.Definition == nil || unit.Dormant {
		return Unchanged, ""
	}
	if !slices.ContainsFunc(head, func(m target.Member) bool { return m.Unit == unit.Peer }) {
		if action, why := options.fate(unit, o); action >= MayDelete && !(unit.Peer == nil && head[0].Unit.ID == unit.ID) {
			return MayDelete, why + "; that races with its adoption by " + head[0].Unit.String()
		}
		return Unchanged, ""
	}
	if prunedOutdated(unit, o) == Delete {
		return MayDelete, outdatedSync(unit)
	}
	if why := reinstalled(unit); why != "" && !uninstallKeeps(o) {
		return Recreate, why
	}
	if becomesHelmHook(was, head) && !helmKeeps(o) {
		return Delete, "it becomes a Helm hook, so the upgrade of " + unit.String() + " removes it from the release"
	}
	return Unchanged, ""
}

// becomesHelmHook reports whether an ordinary object of a HelmRelease is now one of its hooks.
func becomesHelmHook(was target.Member, head []target.Member) bool {
	if !deliveredBy(was, manifest.HelmRelease) || chart.IsHelmHook(was.Object.Object) {
		return false
	}
	return slices.ContainsFunc(head, func(m target.Member) bool { return m.Unit == was.Unit.Peer && chart.IsHelmHook(m.Object.Object) })
}

// reinstalled says why helm-controller uninstalls a release before it installs it again.
func reinstalled(was *target.Unit) string {
	if was.Definition.GroupKind() != manifest.HelmRelease {
		return ""
	}
	identity := func(o *render.Object) [3]string {
		name, namespace := flux.ReleaseName(o.Object)
		return [3]string{name, namespace, cmp.Or(o.Find("spec", "storageNamespace").Text(), o.Namespace)}
	}
	now := was.Peer
	switch {
	case identity(was.Definition) != identity(now.Definition):
		return was.String() + " has another release name or namespace, so it is uninstalled first"
	case was.Chart != "" && now.Chart != "" && was.Chart != now.Chart && now.Definition.Find("spec", "upgrade", "chartNameChangeStrategy").Text() != "InPlaceUpdate":
		return was.String() + " has a chart of another name, so it is uninstalled first"
	}
	return ""
}
