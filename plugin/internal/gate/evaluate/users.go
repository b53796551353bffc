package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
)

// dependencies are those between the objects of a management cluster, before and after the change.
type dependencies struct {
	before, after *manifest.Dependencies
}

func findDependencies(mgmt management.Cluster) dependencies {
	before := slices.Concat(mgmt.Base.All(), mgmt.Scope.Deleted())
	after := mgmt.Desired.All()
	for _, o := range mgmt.Base.All() {
		outcome := mgmt.Scope.Outcome(o.Reference())
		gone := outcome.MayBeDeleted()
		if !gone && mgmt.Desired.Find(o.Reference()) == nil {
			after = append(after, o)
		}
	}
	return dependencies{before: manifest.NewDependencies(before), after: manifest.NewDependencies(after)}
}

// referrersOf classifies the pools and clusters that depend on an object, and says whether a ClusterClass does.
// Among several, a current referrer outranks an excluded one, and that outranks a former one.
func referrersOf(c *objectChange, mgmt management.Cluster, refs dependencies) (found referrerState, usedByClass bool) {
	ref := c.object().Reference()
	for referrer := range refs.before.Users(ref) {
		if referrer != ref && kinds.OwnsMachines(referrer.GroupKind) {
			found = max(found, formerReferrers)
		}
	}
	for referrer := range refs.after.Users(ref) {
		switch o := mgmt.Latest(referrer); {
		case referrer == ref, o == nil: // the object itself, or a missing referrer
		case referrer.GroupKind == model.ClusterClassKind:
			usedByClass = true
		case !kinds.OwnsMachines(referrer.GroupKind): // no pool or cluster
		case mgmt.IsNew(referrer) && c.action != deleted: // it has no machines to roll yet
		case referrer.GroupKind == manifest.HostedCluster && c.action != deleted: // its NodePools count instead
		case mgmt.NeedsVerdict(o):
			found = currentReferrers
		default:
			found = max(found, excludedReferrers)
		}
	}
	return found, usedByClass
}
