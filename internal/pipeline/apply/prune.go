package apply

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// The reasons in this file continue the sentence that prune starts.
var (
	pruned    = fate{Delete, ", and prunes it"}
	notPruned = fate{Keep, ", and does not prune it"}
)

// prune decides about an object that a remaining unit no longer renders.
func prune(u *target.Unit, o *model.Object) fate {
	f := pruned
	switch u.Definition.GroupKind() {
	case manifest.Kustomization:
		f = pruneByKustomization(u, o)
	case manifest.HelmRelease, manifest.ClusterDeployment:
		f = pruneByHelm(o)
	case manifest.ApplicationSet:
		f = pruneByApplicationSet(u)
	case manifest.Application:
		f = pruneByApplication(u, o)
	}
	return fate{f.action, u.String() + " no longer delivers it" + f.why}
}

func pruneByKustomization(u *target.Unit, o *model.Object) fate {
	setting := u.Definition.Find("spec", "prune")
	switch {
	case !setting.Exists():
		return fate{MayDelete, ", and does not say whether it prunes"}
	case !manifest.True(setting), fluxKeeps(o):
		return notPruned
	}
	return pruned
}

func pruneByHelm(o *model.Object) fate {
	if helmKeeps(o) || isInCRDFolder(o) {
		return notPruned
	}
	return pruned
}

func pruneByApplicationSet(u *target.Unit) fate {
	policy := u.Definition.Find("spec", "syncPolicy", "applicationsSync").Text()
	if policy != "create-only" && policy != "create-update" {
		return pruned
	}

	// A controller with a policy of its own ignores that of a set, and Argo CD's Helm
	// chart gave it one until version 9.
	if !u.OwnPolicy {
		return fate{MayDelete, ", and argocd-cmd-params-cm does not show that its applicationsSync holds"}
	}
	return notPruned
}

func pruneByApplication(u *target.Unit, o *model.Object) fate {
	manual := syncsManually(u) || syncOption(u, o, "Prune") == "confirm"
	if !manual && !prunesAutomatically(u) {
		return notPruned
	}

	optOut := protectionOf(u, o, "Prune")
	switch {
	case optOut == protected:
		return notPruned
	case optOut == doubtful:
		return fate{MayDelete, needsNewerArgoCD("Prune")}
	case manual:
		return fate{MayDelete, ", and a manual sync may prune it"}
	}
	return pruned
}

// prunesForCertain reports whether a unit prunes every object that does not opt out.
func prunesForCertain(u *target.Unit) bool { return prune(u, anyObject()).action == Delete }

// prunesUnasked reports whether a unit prunes without a manual sync, or may.
func prunesUnasked(u *target.Unit) bool {
	if prunesForCertain(u) {
		return true
	}
	return prunesAutomatically(u) && protectionOf(u, anyObject(), "Prune") == doubtful
}

func syncsManually(application *target.Unit) bool {
	automated := application.Definition.Find("spec", "syncPolicy", "automated")
	return !automated.Exists() || poolspec.IsFalse(automated.Find("enabled"))
}

func prunesAutomatically(application *target.Unit) bool {
	return !syncsManually(application) && manifest.True(application.Definition.Find("spec", "syncPolicy", "automated", "prune"))
}
