package chart

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// mayReplaceMachines reports whether a change of an object that a chart renders can replace machines.
// release has all objects that were rendered with it.
func mayReplaceMachines(o *render.Object, release []*render.Object) bool {
	switch gk := o.GroupKind(); {
	case manifest.DefinesUnit(gk): // a HelmRelease, an Application or the like, which may deliver pools
		return deliversLocally(o)
	case manifest.ContentOf(gk) == manifest.ConfigMapsAndSecrets:
		return isReadByMachines(o.Name, release)
	}
	return kinds.MachineRelated(o.Object) && kinds.RoleOf(o.GroupKind()) != kinds.Auxiliary
}

// deliversLocally reports whether a unit delivers to the management cluster, and not to a workload cluster.
func deliversLocally(unit *render.Object) bool {
	config := unit.Find("spec", "kubeConfig") // as a Giant Swarm App has it
	if poolspec.Text(config.Find("inCluster")) == "false" && config.Find("secret", "name").Text() != "" {
		return false
	}
	return render.DestinationOf(unit.Object) == ""
}

// isReadByMachines reports whether the content of a ConfigMap or Secret can replace machines. Cluster API
// never replaces any for that. But a HyperShift NodePool does, and a HelmRelease may take values from it.
func isReadByMachines(name string, release []*render.Object) bool {
	hasMachines := false
	for _, o := range release {
		mayDeliverPools := manifest.DefinesUnit(o.GroupKind()) && deliversLocally(o)
		reactsToContent := mayDeliverPools || o.Group() == wellknown.HyperShiftGroup
		if reactsToContent && o.Mentions(name) {
			return true
		}
		hasMachines = hasMachines || kinds.DescribesMachines(o.GroupKind())
	}
	// A chart without machines may hold the configuration of a NodePool from another chart.
	return !hasMachines && slices.ContainsFunc(release, func(o *render.Object) bool { return o.Name == name && holdsNodeConfig(o) })
}

// holdsNodeConfig looks for the keys that a NodePool reads through spec.config and spec.tuningConfig.
func holdsNodeConfig(o *render.Object) bool {
	if o.GroupKind() != manifest.ConfigMap {
		return false
	}
	return o.Find("data", "config").Exists() || o.Find("data", "tuning").Exists()
}
