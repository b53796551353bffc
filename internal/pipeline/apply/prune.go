package apply

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// The reasons in this file complete the phrase noLongerIncluded.
var (
	pruned    = effect{Delete, andPrunes}
	notPruned = effect{Keep, wording.Unstored(", and does not prune it")}
)

// effectOfPruning decides what a unit that still exists does to an object that it no longer renders.
func effectOfPruning(u *target.Unit, o *model.Object) effect {
	result := pruned
	switch u.Definition.GroupKind() {
	case manifest.Kustomization:
		result = pruneByKustomization(u, o)
	case manifest.HelmRelease, manifest.ClusterDeployment:
		result = pruneByHelm(o)
	case manifest.ApplicationSet:
		result = pruneByApplicationSet(u)
	case manifest.Application:
		result = pruneByApplication(u, o)
	}
	return effect{result.action, noLongerIncluded.With(u.String(), result.why)}
}

func pruneByKustomization(u *target.Unit, o *model.Object) effect {
	setting := u.Definition.Find("spec", "prune")
	switch {
	case !setting.Exists():
		return effect{MayDelete, andPruneNotSet}
	case !poolspec.IsTrue(setting), fluxKeeps(o):
		return notPruned
	}
	return pruned
}

func pruneByHelm(o *model.Object) effect {
	if helmKeeps(o) || isInCRDFolder(o) {
		return notPruned
	}
	return pruned
}

func pruneByApplicationSet(u *target.Unit) effect {
	policy := u.Definition.Find("spec", "syncPolicy", "applicationsSync").Text()
	if policy != "create-only" && policy != "create-update" {
		return pruned
	}

	// A controller with its own policy ignores that of an ApplicationSet, and Argo CD's Helm chart set
	// one until version 9.
	if !u.OwnPolicy {
		return effect{MayDelete, andSyncPolicyMayBeIgnored}
	}
	return notPruned
}

func pruneByApplication(u *target.Unit, o *model.Object) effect {
	manual := syncsManually(u) || syncOption(u, o, "Prune") == "confirm"
	if !manual && !prunesAutomatically(u) {
		return notPruned
	}

	optOut := protectionOf(u, o, "Prune")
	switch {
	case optOut == protected:
		return notPruned
	case optOut == maybeProtected:
		return effect{MayDelete, argoCDVersionAdvice("Prune")}
	case manual:
		return effect{MayDelete, andManualSyncMayPrune}
	}
	return pruned
}

// prunesForCertain reports whether a unit prunes every object that does not opt out.
func prunesForCertain(u *target.Unit) bool {
	return effectOfPruning(u, objectWithoutOverrides()).action == Delete
}

func mayPruneAutomatically(u *target.Unit) bool {
	if prunesForCertain(u) {
		return true
	}
	return prunesAutomatically(u) && protectionOf(u, objectWithoutOverrides(), "Prune") == maybeProtected
}

func syncsManually(application *target.Unit) bool {
	automated := application.Definition.Find("spec", "syncPolicy", "automated")
	return !automated.Exists() || poolspec.IsFalse(automated.Find("enabled"))
}

func prunesAutomatically(application *target.Unit) bool {
	return !syncsManually(application) && poolspec.IsTrue(application.Definition.Find("spec", "syncPolicy", "automated", "prune"))
}
