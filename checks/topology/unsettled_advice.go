package topology

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/project"
)

// Cluster API refuses a new version until the previous upgrade has ended. That usually takes only time. This file
// has the advice for such a refusal, and finds the upgrades that never end by themselves.

func (c *Change) unsettledControlPlaneAdvice() string {
	if c.controlPlane.hasUnreadableVersion {
		return unreadableVersionAdvice
	}
	return c.waitAdvice("the control plane", c.From()) + failedUpgradeAdvice()
}

func (c *Change) unsettledPoolAdvice(p *Pool) string {
	wanted := c.oldDesiredVersion(p)
	hasWantedSpec := version.SameNormalForm(p.worker.version, wanted)
	_, manualReason := c.manualReplacement(p)
	switch {
	case c.differsOnlyInKubeletSuffix(p):
		return kubeletSuffixAdvice(p)
	case !hasWantedSpec && p.Old.upgradeHeld:
		return "remove the annotation that defers the pool's upgrade, in a change that keeps spec.topology.version; " + c.waitAdvice("the pool", wanted)
	case manualReason == pausedReason:
		return "unpause the pool in a change that keeps spec.topology.version; " + c.waitAdvice("the pool", wanted)
	case hasWantedSpec && manualReason != "" && c.hasMembers(p):
		return poolspec.OnDeleteAdviceForMembers + "; " + c.waitAdvice("the pool", wanted)
	case hasWantedSpec && manualReason != "":
		return "delete the pool's outdated Machines one at a time, because the strategy OnDelete does not; " + c.waitAdvice("the pool", wanted)
	case c.stability.controlPlaneReason != "":
		return c.waitAdvice("the pool", wanted) // The pool waits for the control plane, whose advice has the way out.
	}
	return c.waitAdvice("the pool", wanted) + failedUpgradeAdvice()
}

// hasMembers reports whether etcd may need the Machines of an existing pool that the change keeps.
func (c *Change) hasMembers(p *Pool) bool {
	var class *model.Object
	if c.class != nil {
		class = c.class.Object
	}
	return poolspec.EntryHasMembers(p.New.Value, class, p.worker.Object)
}

// failedUpgradeAdvice continues the advice for a refused version. After a failed upgrade, waiting does not help,
// and the webhook refuses both an older and a newer version.
func failedUpgradeAdvice() string {
	return "; if the last upgrade has failed, keep its version and correct the cause, such as the image (" +
		project.FileURL("docs/guides/recover.md") + "#a-cluster-with-a-class)"
}

// isUpgrading reports whether the base shows that the last upgrade has not finished.
func (c *Change) isUpgrading() bool { return len(c.stabilityRefusals()) > 0 }

func (c *Change) waitAdvice(subject string, wanted version.Version) string {
	advice := fmt.Sprintf("wait until %s runs %s, and then apply the new version", subject, wanted)
	if c.Paused() {
		return "unpause the Cluster in a change that keeps spec.topology.version; " + advice
	}
	return advice
}

const unreadableVersionAdvice = "use a release of the control plane provider that reports valid versions, and then apply the new version"

const kubeletSuffixIssue = "https://github.com/kubernetes-sigs/cluster-api/issues/14086"

func kubeletSuffixAdvice(p *Pool) string {
	releases := "no known release of Cluster API"
	if p.Lane == MachineDeployment {
		releases += " from v1.14 on"
	}
	return "keep the current spec.topology.version, because " + releases + " upgrades a Cluster with this pool, even with the webhook's checks turned off. " +
		"For a fix, follow " + kubeletSuffixIssue
}

// endlessWait is the error of an upgrade that the topology controller never starts.
type endlessWait struct{ reason, advice string }

func (w *endlessWait) Error() string { return w.reason }

// findEndlessWait returns why an upgrade that an annotation lets past the webhook would never start, or nil. The
// topology controller makes the same checks as the webhook, and does not read the annotation.
func (c *Change) findEndlessWait() *endlessWait {
	if !c.changesVersion() || !c.bypassesVersionChecks() {
		return nil
	}
	if c.controlPlane.hasUnreadableVersion {
		return &endlessWait{reason: c.controlPlane.versionProblem, advice: unreadableVersionAdvice}
	}
	if version.SameNormalForm(c.controlPlane.desiredVersion, c.To()) {
		return nil // The change takes back a version that the control plane never got.
	}
	for _, p := range c.Pools {
		if p.New != nil && !p.wasPinned() && c.hasKubeletsWithOtherSuffix(p) {
			reason := fmt.Sprintf("it waits for %s, whose kubelets report %s instead of %s", p, p.worker.kubeletVersionWithOtherSuffix(), p.worker.versionText())
			return &endlessWait{reason: reason, advice: kubeletSuffixAdvice(p)}
		}
	}
	return nil
}

// hasKubeletsWithOtherSuffix reports whether a pool counts as upgrading, although its Machines have its version.
func (c *Change) hasKubeletsWithOtherSuffix(p *Pool) bool {
	return c.stability.poolReasons[p] != "" && p.worker.kubeletVersionWithOtherSuffix() != ""
}

// differsOnlyInKubeletSuffix reports whether a pool counts as upgrading only because its kubelets report a
// version such as v1.36.3-eks-cb19647 for v1.36.3.
func (c *Change) differsOnlyInKubeletSuffix(p *Pool) bool {
	return c.hasKubeletsWithOtherSuffix(p) && version.SameNormalForm(p.worker.version, c.oldDesiredVersion(p))
}

// neverSettles reports whether Cluster API will treat the Cluster as upgrading, however long the user waits.
func (c *Change) neverSettles() bool {
	return c.controlPlane.hasUnreadableVersion || slices.ContainsFunc(c.Pools, c.differsOnlyInKubeletSuffix)
}

// unsettledPinAdvice is for an edit of a pool's pin. No annotation skips that check, and other pinned pools do not
// block it.
func (c *Change) unsettledPinAdvice(edited *Pool) string {
	blocksForever := func(p *Pool) bool { return (p == edited || !p.wasPinned()) && c.differsOnlyInKubeletSuffix(p) }
	deferred := c.poolNames(func(p *Pool) bool { return c.stability.poolReasons[p] != "" && p.Old.upgradeHeld })
	const wait = "wait until the upgrade in progress has ended, and then edit the pin"
	switch {
	case c.controlPlane.hasUnreadableVersion:
		return "use a release of the control plane provider that reports valid versions, and then edit the pin"
	case slices.ContainsFunc(c.Pools, blocksForever):
		return "leave the pin as it was, because it cannot change while kubelets report another version suffix than their pool has"
	case len(deferred) > 0:
		return "remove the annotations that defer " + abbreviateNames(deferred) + " in a separate change, " + wait
	}
	return wait
}
