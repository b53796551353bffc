package source

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	machine "github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// wants reports whether an object is kept. Besides the selected kinds, that includes objects that may
// hide one: those that repeat the key kind, and wrappers such as a ManifestWork with a pool inside.
func (c *collector) wants(o *model.Object) bool {
	switch {
	case c.kinds == nil:
		return true
	case c.kinds(o.GroupKind()):
		return !health.IsRoutineEvent(o) // a cluster dump has very many of these
	case hasAmbiguousKind(o), isWantedController(c.kinds, o):
		return true
	}
	return input.ReadsWrappers(c.kinds) && (machine.EmbedsMachineManifest(o) || c.machineKinds.EmbedsOther(o) || machine.MutatesMachines(o))
}

// isWantedController reports whether o is a controller's Deployment or the Job that installs it. These
// are read whenever clusterctl's Provider objects are.
func isWantedController(kinds func(model.GroupKind) bool, o *model.Object) bool {
	if gk := o.GroupKind(); gk != model.DeploymentKind && gk != install.JobKind {
		return false
	}
	return kinds(model.ClusterctlProviderKind) && install.InstallsController(o)
}

// memoizeKinds caches the answers of a kind filter, since many objects have few kinds.
func memoizeKinds(kinds func(model.GroupKind) bool) func(model.GroupKind) bool {
	var known manifest.Memo[model.GroupKind, bool]
	return func(gk model.GroupKind) bool {
		return known.Get(gk, func() bool { return kinds(gk) })
	}
}
