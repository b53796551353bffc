package topology

import (
	"fmt"
	"regexp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// upgradeSigns reads the annotations and status that controllers write on the Cluster.
func (c *Change) upgradeSigns() []string {
	var signs []string
	if c.New.isHookPending(afterClusterUpgrade) {
		signs = append(signs, "the lifecycle hook "+afterClusterUpgrade+" of the previous upgrade is pending")
	}
	if step, ok := c.New.annotation(stepAnnotation); ok {
		signs = append(signs, fmt.Sprintf("an upgrade is in progress, at step %s", step))
	}
	for _, part := range []string{"controlPlane", "workers"} {
		if steps := c.Old.Get("status", part, "upgradePlan").Items(); len(steps) > 0 {
			signs = append(signs, fmt.Sprintf("the Cluster's status.%s.upgradePlan still has %d steps", part, len(steps)))
		}
		// The status includes pinned workers, which may be older without any upgrade in progress.
		if part == "workers" && slices.ContainsFunc(c.Pools, (*Pool).wasPinned) {
			continue
		}
		for _, v := range c.statusVersions(part) {
			if !v.IsZero() && version.Older(v, c.From(), version.IgnoreBuild) {
				signs = append(signs, fmt.Sprintf("the Cluster's status.%s.versions still lists %s", part, v))
			}
		}
	}
	return signs
}

// unsettledReasons matches the reasons of TopologyReconciled during an upgrade.
var unsettledReasons = regexp.MustCompile(`Pending$|Deferred$|^ClusterUpgrading$|^LifecycleHookBlocking$`)

// upgradeInCondition describes TopologyReconciled if it reports an unfinished upgrade, or returns "".
func (c *Cluster) upgradeInCondition() string {
	description := ""
	for _, condition := range c.topologyConditions() {
		if condition.False() && unsettledReasons.MatchString(condition.Reason) {
			description = "the Cluster's condition TopologyReconciled is False (" + condition.Reason + ")"
		}
	}
	return description
}
