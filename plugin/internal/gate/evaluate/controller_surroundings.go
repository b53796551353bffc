package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/advisory"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
)

// surroundingsOf returns everything in which an upgraded provider may have further pools. It includes the other
// folders of the repository, because which management cluster a folder belongs to is only inferred.
func surroundingsOf(mgmt management.Cluster) advisory.Surroundings {
	objects := slices.Concat(mgmt.Desired.All(), mgmt.Scope.RemovedPools)
	if mgmt.Change.Live { // The cluster has all pools, whatever delivers them.
		return advisory.Surroundings{Objects: objects, Unread: refusedClusterAPIKind(mgmt.Base)}
	}

	out := advisory.Surroundings{Objects: objects}
	for _, u := range slices.Concat(mgmt.Change.Units.Base, mgmt.Change.Units.Head) {
		for _, o := range u.Objects {
			out.Objects = append(out.Objects, o.Object)
			if kinds.EmbedsMachineManifest(o.Object) {
				out.Unread = "the manifests inside " + o.Kind + " " + o.Name
			}
		}
		if hasUnreadObjects(u) {
			out.Unread = "the part of " + u.Position().File + " that was not rendered"
		}
	}
	return out
}

// hasUnreadObjects reports whether a unit may deliver objects of Cluster API beyond those that were rendered.
// Unlike target.MayHidePools, it also counts what the user has left out with --ignore or --unrelated.
func hasUnreadObjects(u *target.Unit) bool {
	if u.Pending {
		return !u.IsAddOn() && !u.IsUnrelated()
	}
	return u.Excluded || slices.ContainsFunc(u.Gaps, func(gap render.Gap) bool {
		gap.Excluded = false
		return target.GapMayHavePools(u.Unit, gap)
	})
}

// refusedClusterAPIKind names a kind of Cluster API that the cluster refused to list, or returns "".
func refusedClusterAPIKind(live *model.Snapshot) string {
	for _, p := range live.Problems() {
		if p.Kind.Group == wellknown.ClusterAPIGroup && p.Refusal.Verb != "" {
			return "the " + p.Kind.Kind + " objects that could not be read"
		}
	}
	return ""
}
