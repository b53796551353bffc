package rules

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// checkTalosSupport reports the pools that the change takes out of the Kubernetes minors that their Talos supports.
func checkTalosSupport(change *compare.Change, out *model.Sink) {
	releaseOf := oncePerSpec(func(spec *compare.MachineSpec) provider.TalosRelease {
		if spec.IncompleteClass {
			return provider.TalosRelease{}
		}
		return toProviderMachine(spec).TalosRelease()
	})
	imageOf := oncePerSpec(readImage)
	changesImage := func(p compare.Pool) bool {
		return imageOf(p.Before()).fixed != imageOf(p.After()).fixed
	}

	for p := range change.AffectedPools() {
		after := releaseOf(p.After())
		if after.Version.IsZero() {
			continue
		}

		before := releaseOf(p.Before())
		releases := releaseChange{talosRelease(before), talosRelease(after)}
		// talosVersion gives only a lower bound for the release. If it stays while the image changes, the new
		// image may be a later Talos, so no Kubernetes version is known to be too new.
		sameLowerBound := after.IsLowerBound && version.SameText(before.Version, after.Version)
		if sameLowerBound && changesImage(p) {
			releases.after.Newest = 0
		}
		if releases.leavesRange(p) {
			out.Report(releases.after.finding(p))
		}
	}
}

func talosRelease(r provider.TalosRelease) productRelease {
	title := "Talos " + r.Version.MinorString() + " (according to " + r.FoundIn + ")"
	if r.IsLowerBound {
		title = "Talos " + r.Version.MinorString() + " (according to " + r.FoundIn + "; the machines may run a later release)"
	}
	return productRelease{Support: provider.Talos.Supports(r.Version), product: provider.Talos, title: title}
}
