package install

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// AdoptsRecentAPIVersion reports whether a manifest begins to use an API version that older releases of its
// controller do not serve. old is nil for a new object.
func AdoptsRecentAPIVersion(old, o *model.Object) bool {
	if old != nil && old.APIVersion == o.APIVersion || !o.Rendered() {
		return false
	}
	_, addition := provider.AdditionOf(o.APIVersion, o.Kind)
	return addition != nil
}

// InstalledBy lists the installations of controllers in the snapshots, which may be nil.
func InstalledBy(snapshots ...*model.Snapshot) []*Installation {
	var found []*Installation
	for _, s := range snapshots {
		if s == nil {
			continue
		}
		for _, o := range s.All() {
			if in := Of(o); in != nil {
				found = append(found, in)
			}
		}
	}
	return found
}

// WhyNotServedYet says that an object's controller is too old for its API version. It returns "" if any of
// the installations may be recent enough, as when the same change upgrades the controller.
func WhyNotServedYet(o *model.Object, installations []*Installation) string {
	controller, addition := provider.AdditionOf(o.APIVersion, o.Kind)
	if addition == nil {
		return ""
	}
	candidates := lists.Filter(installations, func(in *Installation) bool { return in.Controller == controller })
	if len(candidates) == 0 { // The kubeadm providers are released together with the core controller.
		candidates = lists.Filter(installations, func(in *Installation) bool { return in.Controller.Name == coreName })
	}

	why := ""
	for _, in := range candidates {
		if !(Release{Version: in.Version}).precedes(version.ParseOrZero(addition.In)) {
			return ""
		}
		why = fmt.Sprintf("%s %s (according to %s %s) does not serve %s; upgrade it to %s or later first",
			in.Controller.Name, in.Version, in.Object.Kind, in.Object.Name, o.Version(), addition.In)
	}
	return why
}
