package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/syncplan"
)

// dependencies are those between the objects of a management cluster, on each side of the change.
type dependencies struct {
	before, after *manifest.Dependencies
}

func findDependencies(mgmt management.Cluster) dependencies {
	before := slices.Concat(mgmt.Base.All(), mgmt.SyncPlan.Deleted())
	after := mgmt.Desired.All()
	for _, o := range mgmt.Base.All() {
		outcome := mgmt.SyncPlan.Outcome(o.Reference())
		gone := syncplan.MayDelete(outcome)
		if !gone && mgmt.FindInDesired(o.Reference()) == nil {
			after = append(after, o)
		}
	}
	return dependencies{before: manifest.NewDependencies(before), after: manifest.NewDependencies(after)}
}

// usersOf classifies the pools and clusters that depend on an object, and says whether a ClusterClass does.
func usersOf(c *objectChange, mgmt management.Cluster, refs dependencies) (found userState, usedByClass bool) {
	ref := c.object().Reference()
	for user := range refs.before.Users(ref) {
		if user != ref && kinds.OwnsMachines(user.GroupKind) {
			found = max(found, formerUsers)
		}
	}
	for user := range refs.after.Users(ref) {
		switch o := mgmt.Latest(user); {
		case user == ref, o == nil: // the object itself, or a missing user
		case user.GroupKind == manifest.ClusterClass:
			usedByClass = true
		case !kinds.OwnsMachines(user.GroupKind): // no pool or cluster
		case mgmt.IsNew(user) && c.action != deleted: // it has no machines to roll yet
		case user.GroupKind == manifest.HostedCluster && c.action != deleted: // its NodePools count instead
		case mgmt.NeedsVerdict(o):
			found = currentUsers
		default:
			found = max(found, excludedUsers)
		}
	}
	return found, usedByClass
}
