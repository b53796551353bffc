package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/scope"
)

// dependencies are those between the objects of a management cluster, on each side of the change.
type dependencies struct {
	before, after *manifest.Dependencies
}

func findDependencies(sides scope.Sides) dependencies {
	before := slices.Concat(sides.Base.All(), sides.Delivery.Deleted())
	after := sides.Desired.All()
	for _, o := range sides.Base.All() {
		outcome := sides.Delivery.Outcome(o.Reference())
		gone := outcome != nil && outcome.Action >= apply.MayDelete
		if !gone && scope.Find(o.Reference(), sides.Desired) == nil {
			after = append(after, o)
		}
	}
	return dependencies{before: manifest.NewDependencies(before), after: manifest.NewDependencies(after)}
}

// usersOf classifies the pools and clusters that depend on an object, and says whether a ClusterClass does.
func usersOf(c *objectChange, sides scope.Sides, refs dependencies) (found userState, usedByClass bool) {
	ref := c.object().Reference()
	for user := range refs.before.Users(ref) {
		if user != ref && kinds.OwnsMachines(user.GroupKind) {
			found = max(found, formerUsers)
		}
	}
	for user := range refs.after.Users(ref) {
		switch o := sides.Latest(user); {
		case user == ref, o == nil: // the object itself, or a missing user
		case user.GroupKind == manifest.ClusterClass:
			usedByClass = true
		case !kinds.OwnsMachines(user.GroupKind): // no pool or cluster
		case sides.IsNew(user) && c.action != deleted: // it has no machines to roll yet
		case user.GroupKind == manifest.HostedCluster && c.action != deleted: // its NodePools count instead
		case sides.NeedsVerdict(o):
			found = currentUsers
		default:
			found = max(found, excludedUsers)
		}
	}
	return found, usedByClass
}
