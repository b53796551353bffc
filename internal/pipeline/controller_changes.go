package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file recognizes two sorts of change for which it is not enough to render the edited units
// (Kustomizations, HelmReleases and the like):
//
//   - A controller changes. A new version of a Cluster API provider can roll pools in any unit.
//   - A verdict depends on the version of a controller. If a pool goes from v1.33 to v1.34, the unit that
//     installs Cluster API shows whether that minor is supported.
//
// An apply.Outcome is what the change does to one object, with its Old and its Desired manifests.

// controllerChanges returns the outcomes that may change a running controller: those of its installer, and
// those of the ConfigMaps from which it takes variables.
func controllerChanges(outcomes []*apply.Outcome) []*apply.Outcome {
	holdsSettings := map[model.Reference]bool{}
	for _, o := range outcomes {
		for _, object := range o.Desired {
			if in := install.Of(object); in != nil {
				for _, ref := range in.ConfigMapReferences() {
					holdsSettings[ref] = true
				}
			}
		}
	}

	return lists.Filter(outcomes, func(o *apply.Outcome) bool {
		if holdsSettings[o.Reference] {
			return o.Changes() && manifestsDiffer(o)
		}
		return changesController(o)
	})
}

// changesController reports whether a running controller may change, which can reach every pool. A Job
// or ConfigMap that installs one can also do so by being created or deleted.
func changesController(o *apply.Outcome) bool {
	if o.GroupKind == install.JobKind || o.GroupKind == manifest.ConfigMap {
		return o.Changes() && isOrWasInstaller(o) && manifestsDiffer(o)
	}
	return o.Action == apply.Update && slices.ContainsFunc(o.Desired, install.InstallsController)
}

func isOrWasInstaller(o *apply.Outcome) bool {
	return slices.ContainsFunc(slices.Concat(o.Desired, o.Old), install.InstallsController)
}

// manifestsDiffer looks for a visible edit. Changes is also true for an object that only may change.
func manifestsDiffer(o *apply.Outcome) bool {
	return !slices.EqualFunc(o.Desired, o.Old, manifest.Equal)
}

func dependsOnControllerVersion(o *apply.Outcome) bool {
	return changesPinnedCluster(o) || needsControlPlaneRelease(o) || changesMinor(o) || adoptsRecentAPIVersion(o)
}

func adoptsRecentAPIVersion(o *apply.Outcome) bool {
	switch {
	case len(o.Desired) == 0:
		return false
	case len(o.Old) == 0:
		return install.AdoptsRecentAPIVersion(nil, o.Desired[0])
	}
	return install.AdoptsRecentAPIVersion(o.Old[0], o.Desired[0])
}

// changesMinor reports whether a pool gets a minor of Kubernetes that Cluster API may not support.
func changesMinor(o *apply.Outcome) bool {
	if len(o.Old) == 0 || len(o.Desired) == 0 {
		return false
	}
	return o.Changes() && install.ChangesMinor(o.Old[0], o.Desired[0])
}

// changesPinnedCluster reports whether a Cluster changes in which a pool has its own Kubernetes version.
// Not every release of Cluster API honors that.
func changesPinnedCluster(o *apply.Outcome) bool {
	return o.Changes() && slices.ContainsFunc(o.Desired, install.HasPins)
}

// needsControlPlaneRelease reports whether a control plane gets a version that not every
// release of its provider can roll out.
func needsControlPlaneRelease(o *apply.Outcome) bool {
	if !o.Changes() || !slices.ContainsFunc(o.Desired, install.NeedsControlPlaneRelease) {
		return false
	}
	isNew := len(o.Old) == 0
	return isNew || !install.SameControlPlaneVersion(o.Old[0], o.Desired[0])
}
