package topology

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// stability says whether the previous upgrade of a Cluster is still in progress. Until it ends, Cluster
// API's webhook refuses a new topology version, and an edit of a pool's pinned version. Each reason is a
// part of a message, such as "is at v1.31.4 and has not reached v1.32.1 yet".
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
	// unpinnedReasons and pinnedReasons repeat the two fields above, with the names of the pools. An
	// unstable pool without a pin means that the Cluster is upgrading. A pinned pool rolls on its own.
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

	// TopologyReconciled may be False only because a pinned pool rolls, which does not block other pools.
	// So it is ignored if the objects show which pools are upgrading.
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
	if c.hadPoolOfKind(MachineDeployment) && !c.baseHasAll(model.MachineKind) {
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
