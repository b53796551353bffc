package apply

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// firstWithApplicationOptions is the release of Argo CD that began to read Prune and Delete from the
// syncOptions of an Application (argoproj/argo-cd b7e2027f35). Earlier ones read only annotations.
var firstWithApplicationOptions = version.ParseOrZero("v3.4.0")

// protection says whether Prune=false or Delete=false keeps an object.
type protection int

const (
	unprotected protection = iota
	// maybeProtected is for an option of the Application that Argo CD may be too old to read.
	maybeProtected
	protected
)

// protectionOf says whether the sync option "Prune" or "Delete" protects an object of an Application.
func protectionOf(u *target.Unit, o *model.Object, option string) protection {
	if u.Definition.GroupKind() != manifest.Application || syncOption(u, o, option) != "false" {
		return unprotected
	}

	// The option is on the object, where every release reads it, or else on the Application.
	isOnObject := optionIn(annotatedOptions(o), option) != ""
	if isOnObject || readsApplicationOptions(u) {
		return protected
	}
	return maybeProtected
}

// OptsOutOfArgoCDPruning reports whether an object's own annotation keeps every Application from pruning it.
func OptsOutOfArgoCDPruning(o *model.Object) bool {
	return optionIn(annotatedOptions(o), "Prune") == "false"
}

// readsApplicationOptions reports whether the repository installs a new enough Argo CD both before and
// after the change. If the change upgrades Argo CD, either version may sync it.
func readsApplicationOptions(u *target.Unit) bool {
	// An added or removed Application is in one revision only. An ancestor leads to the other one.
	for u.OtherSide == nil && u.ParentUnit != nil {
		u = u.ParentUnit
	}
	var versions []version.Version
	for _, side := range []*target.Unit{u, u.OtherSide} {
		if side != nil && !side.FromCluster { // It comes from the repository.
			versions = append(versions, side.ArgoCDVersion())
		}
	}
	tooOld := func(v version.Version) bool {
		return v.IsZero() || version.Older(v, firstWithApplicationOptions, version.CoreOnly)
	}
	return len(versions) > 0 && !slices.ContainsFunc(versions, tooOld)
}

// argoCDVersionAdvice completes the reason for a deletion that an option of the Application may prevent.
func argoCDVersionAdvice(option string) wording.Reason {
	return optionNeedsNewerArgoCD.With(option, wellknown.ArgoSyncOptionsAnnotation)
}
