package rules

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var unsupportedVersion = Rule{Meta: model.Meta{
	ID: "rollout/unsupported-version", Severity: model.Warning,
	Title: "Your release of Cluster API or Talos does not support this Kubernetes version",
	Why: "Each release of Cluster API and of Talos is tested with a range of Kubernetes minor versions. " +
		"Outside that range, Cluster API may write a configuration that kubeadm refuses, and Talos v1.11 and later refuses the machine configuration. " +
		"The rule reports a change that takes a pool out of the range, or further away from it: a new Kubernetes version, a new pool, or another release of Cluster API or Talos. " +
		"The rule reads the Talos release from the name of the machine image, or else from machine.install.image, or else from talosVersion. The machines may run a newer release than talosVersion says.",
	Fix:    "Upgrade Cluster API or Talos before you move to a newer Kubernetes version. Upgrade old pools before you install a release that no longer supports their Kubernetes version.",
	Source: "reference/versions.md of the Cluster API book; pkg/machinery/compatibility of Talos",
	Fails:  sample.Update(exampleWithController("v1.11.0", "v1.34.1"), exampleWithController("v1.11.0", "v1.33.4")),
	Passes: sample.Update(exampleWithController("v1.11.1", "v1.34.1"), exampleWithController("v1.11.1", "v1.33.4")),
}, Check: func(change *compare.Change, out *model.Sink) {
	checkClusterAPISupport(change, out)
	checkTalosSupport(change, out)
}}

// productRelease is a release of Cluster API or Talos with the range of Kubernetes minors that it
// supports, from Support.Oldest to Support.Newest. A limit of 0 means that none is known.
type productRelease struct {
	provider.Support
	product provider.Product
	// title names the release and where it was found.
	title string
}

// releaseChange is the release that manages a pool's machines, before and after the change.
type releaseChange struct{ before, after productRelease }

// checkClusterAPISupport checks each pool against the release of the controller that configures its
// machines: kubeadm's control plane or bootstrap provider, or else the core controller.
func checkClusterAPISupport(change *compare.Change, out *model.Sink) {
	oldCore, _ := install.CoreReleases(change.Base) // the oldest release of the core controller
	core, _ := install.CoreReleases(change.New)
	if core.Version.IsZero() {
		core = oldCore // the changed manifests do not install Cluster API, so the release stays
	}

	coreReleases := releaseChange{clusterAPIRelease(oldCore), clusterAPIRelease(core)}
	controlPlaneReleases := controllerReleases(change, install.KubeadmControlPlane)
	bootstrapReleases := controllerReleases(change, "bootstrap-kubeadm")

	// Report each object once, because the pools of a topology share its version. Skip objects for
	// which a more specific rule reports an incompatibility.
	reported := objectsWithControllerConflict(change)
	for p := range change.AffectedPools() {
		releases := coreReleases
		switch {
		case p.After().Bootstrap.Kind == model.KubeadmControlPlaneKind.Kind:
			releases = controlPlaneReleases
		case usesKubeadm(p.After()):
			releases = bootstrapReleases
		}

		if !reported[p.Object] && releases.leavesRange(p) {
			reported[p.Object] = true
			out.Report(releases.after.finding(p))
		}
	}
}

func controllerReleases(change *compare.Change, controller string) releaseChange {
	before, after := change.ControllerRelease(controller)
	return releaseChange{clusterAPIRelease(before.Release), clusterAPIRelease(after.Release)}
}

func clusterAPIRelease(r install.Release) productRelease {
	return productRelease{Support: provider.ClusterAPI.Supports(r.Version), product: provider.ClusterAPI, title: r.String()}
}

// objectsWithControllerConflict returns the objects for which the rules about a too old controller or
// Kubernetes version report a finding.
func objectsWithControllerConflict(change *compare.Change) map[*model.Object]bool {
	objects := map[*model.Object]bool{}
	for _, rule := range []string{provider.ControllerTooOld, provider.KubernetesTooOld} {
		for _, c := range controllerConflicts(change, rule) {
			// If only an upgrade hangs, then new and already upgraded pools are fine.
			unaffected := c.FailingStage == provider.Upgrade && (c.pool.IsCreated() || c.alreadyUpgraded())
			if c.releaseKnown() && !unaffected {
				objects[c.pool.Object] = true
			}
		}
	}
	return objects
}

// leavesRange reports whether the change takes a pool out of the supported range, or further out.
func (c releaseChange) leavesRange(p compare.Pool) bool {
	old := p.Before().Version
	target := p.After().Version
	switch {
	case c.after.TooNew(target):
		return !c.before.TooNew(old) || target.Minor() > old.Minor()
	case c.after.TooOld(target):
		return !c.before.TooOld(old) || target.Minor() < old.Minor()
	}
	return false
}

func (r productRelease) finding(p compare.Pool) model.Finding {
	target := p.After().Version
	f := p.Finding(p.VersionField(), fmt.Sprintf("Kubernetes %s of %s is not supported: %s supports %s", target, p.Title(), r.title, r.Support))
	f.Fix = &model.Fix{Description: r.advice(target)}
	return f
}

func (r productRelease) advice(target version.Version) string {
	if r.TooOld(target) {
		return "upgrade the pool to Kubernetes " + version.MinorOf(1, r.Oldest) + " or later first"
	}
	upgrade := "upgrade " + string(r.product) + " first"
	if first := r.product.FirstToSupport(target); first != "" {
		return upgrade + ", to at least " + first
	}
	return upgrade + ", once the notes of a release list Kubernetes " + version.MinorOf(1, target.Minor()) + "; this plugin knows of no such release"
}

func usesKubeadm(spec *compare.MachineSpec) bool {
	return strings.HasPrefix(spec.Bootstrap.Kind, "Kubeadm")
}
