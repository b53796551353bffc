package topology

import (
	"fmt"
	"regexp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// stability says whether an upgrade of the cluster is still in progress. It follows Cluster API's
// webhook, which refuses a new version until then.
type stability struct {
	// controlPlaneReason says why the control plane is not stable, or is empty.
	controlPlaneReason string
	// upgradeSigns lists signs of an unfinished upgrade on the Cluster itself.
	upgradeSigns []string
	// conditionReason comes from the TopologyReconciled condition. Cluster API's webhook ignores it, but
	// our admission policy for pinned versions reads it. So it blocks edits of pins, and nothing else.
	conditionReason string
	// poolReasons says for each unstable pool what it waits for.
	poolReasons map[*Pool]string
	// orphans are unstable worker objects that the old topology no longer has.
	orphans []orphanedWorker
	// unpinnedReasons and pinnedReasons describe the unstable pools without and with a pin.
	unpinnedReasons, pinnedReasons []string
	// missingInput names the objects that the check needs and was not given, such as "Machines".
	missingInput []string
	// poolsWithUnknownNodes names the MachinePools that look stable, but whose kubelets could not be checked.
	poolsWithUnknownNodes []string
}

type orphanedWorker struct {
	kind         plan.Lane
	name, reason string
}

func (s orphanedWorker) String() string { return s.kind.String() + "/" + s.name }

// checkStability compares the existing objects with the versions that the old Cluster asks for.
func (c *Change) checkStability() stability {
	s := stability{poolReasons: map[*Pool]string{}}
	if c.isCreate() {
		return s
	}
	s.upgradeSigns = c.upgradeSigns()
	s.missingInput = c.missingStabilityInput()
	s.orphans = c.unstableOrphans()
	if c.controlPlane.canCheckStability() {
		s.controlPlaneReason = c.controlPlane.whyNotRunning(c.From())
	}

	for _, p := range c.Pools {
		if p.Old == nil || p.worker == nil {
			continue
		}
		if reason := p.worker.whyNotRunning(c.oldDesiredVersion(p)); reason != "" {
			s.addUnstablePool(p, reason)
		} else if len(p.worker.missingNodes) > 0 {
			s.poolsWithUnknownNodes = append(s.poolsWithUnknownNodes, p.String())
		}
	}
	for _, orphan := range s.orphans {
		s.unpinnedReasons = append(s.unpinnedReasons, orphan.String()+" "+orphan.reason)
	}

	// The condition cannot tell a pinned pool, which may roll, from the others, so the objects take precedence.
	upgradingPoolsKnown := len(s.missingInput) == 0 && len(s.poolReasons) > 0
	if !upgradingPoolsKnown {
		s.conditionReason = c.Old.upgradeInCondition()
	}
	return s
}

func (s *stability) addUnstablePool(p *Pool, reason string) {
	s.poolReasons[p] = reason
	if p.wasPinned() {
		s.pinnedReasons = append(s.pinnedReasons, p.String()+" "+reason)
	} else {
		s.unpinnedReasons = append(s.unpinnedReasons, p.String()+" "+reason)
	}
}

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

// unstableOrphans checks worker objects whose entry was removed, because the webhook lists
// objects, not entries.
func (c *Change) unstableOrphans() []orphanedWorker {
	var orphans []orphanedWorker
	entries := map[entryKey]bool{}
	for _, e := range c.Old.entries {
		entries[e.key()] = true
	}
	for _, key := range c.inventory.workersByCluster[clusterKey{c.New.Namespace, c.New.Name}] {
		if entries[entryKey{key.kind, key.name}] {
			continue
		}
		if reason := c.inventory.workers[key].whyNotRunning(c.From()); reason != "" {
			orphans = append(orphans, orphanedWorker{kind: key.kind, name: key.name, reason: reason})
		}
	}
	return orphans
}

func (c *Change) missingStabilityInput() []string {
	var missing []string
	switch {
	case !c.controlPlane.canCheckStability():
		missing = append(missing, "the control plane object")
	case !c.controlPlane.hasStatus && c.controlPlane.versionProblem == "":
		missing = append(missing, "the status of the control plane")
	}
	for _, kind := range workerKinds {
		if c.hadPoolOfKind(kind.Lane) && !c.baseHasAll(workerGroupKinds[kind.Lane]) {
			missing = append(missing, kind.String()+"s")
		}
	}
	if c.hadPoolOfKind(MachineDeployment) && !c.baseHasAll(machineKind) {
		missing = append(missing, "Machines")
	}
	if c.baseIsManifest {
		missing = append(missing, "the status and the pending hooks of the Cluster")
	}
	return missing
}

func (c *Change) hadPoolOfKind(kind plan.Lane) bool {
	return slices.ContainsFunc(c.Pools, func(p *Pool) bool { return p.Lane == kind && p.Old != nil })
}

func (c *Change) baseHasAll(gk model.GroupKind) bool {
	return c.inventory.hasAllOfKind(gk, clusterKey{c.New.Namespace, c.New.Name})
}

// whyNotStable says why a pool's pin cannot change now, or returns "". The control plane, the unpinned
// pools and the pool itself must be stable. Other pinned pools may roll.
func (c *Change) whyNotStable(p *Pool) string {
	var out []string
	if c.stability.controlPlaneReason != "" {
		out = append(out, c.stability.controlPlaneReason)
	}
	out = append(out, c.stability.upgradeSigns...)
	if reason := c.stability.poolReasons[p]; reason != "" && p.wasPinned() {
		out = append(out, p.String()+" "+reason)
	}
	out = append(out, c.stability.unpinnedReasons...)
	if len(out) == 0 {
		return c.stability.conditionReason
	}
	return abbreviateReasons(out)
}

// isStable reports whether no upgrade is known to be in progress.
func (s stability) isStable() bool {
	return s.controlPlaneReason == "" && len(s.upgradeSigns) == 0 && len(s.poolReasons) == 0 && len(s.orphans) == 0
}
