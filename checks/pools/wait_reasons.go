package pools

import (
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// waitReasons returns why the controllers wait by design before they replace the pool's machines. After
// the user raises spec.topology.version, the topology controller hands the version out in turns:
//
//	ForControlPlane    a worker pool waits until the control plane runs the version
//	ForConcurrency     it then waits while too many other worker pools upgrade
//	ForHold, ForDefer  an annotation in the topology keeps it at its version
//	ForChain           over several minor versions, the control plane and the workers alternate
//
// Only ForDeletion needs no topology: with OnDelete, the user has to delete the outdated machines.
func (p *Pool) waitReasons() []string {
	var reasons []string
	if p.isReplacedByHand() && p.outdatedCount() > 0 {
		reasons = append(reasons, ForDeletion)
	}
	switch {
	case p.pendingTopologyUpgrade == nil:
		return reasons
	case p.isControlPlane():
		if p.workersLagControlPlane() {
			reasons = append(reasons, ForChain)
		}
	default:
		reasons = slices.Concat(reasons, p.annotationWaitReasons(), p.controlPlaneWaitReasons())
		if len(reasons) == 0 && p.atUpgradeConcurrencyLimit() {
			reasons = append(reasons, ForConcurrency)
		}
	}
	if len(reasons) == 0 && p.upgradeIsOnlyInTopology() {
		return p.conditionWaitReasons()
	}
	return reasons
}

// conditionWaitReasons returns the waits that only the Cluster's TopologyReconciled condition shows.
func (p *Pool) conditionWaitReasons() []string {
	switch c, status := p.topologyCondition(); {
	case status == conditions.TopologyHookBlocks && !p.isOlderThanTopologyLimit(c):
		return []string{ForHook}
	case status == conditions.TopologyUpgradePending, status == conditions.TopologyAwaitsClass, status == conditions.TopologyUnrecognized:
		return []string{ForTopology}
	}
	return nil
}

// annotationWaitReasons returns ForHold if this or an earlier entry of the topology has the hold
// annotation, and ForDefer if this entry has the defer annotation.
func (p *Pool) annotationWaitReasons() []string {
	entries := p.cluster.Get("spec", "topology", "workers", p.workerList().Field).Items()
	own := slices.IndexFunc(entries, func(e model.Value) bool { return e.Get("name").Text() == p.Entry })
	if own < 0 {
		return nil
	}
	annotated := func(e model.Value, key string) bool { return e.Get("metadata", "annotations", key).Present() }
	holds := lists.Map(entries[:own+1], func(e model.Value) plan.Mark {
		return plan.Mark{Hold: annotated(e, wellknown.HoldUpgradeSequenceAnnotation)}
	})

	var out []string
	if isHeld := plan.KeepBack(holds); isHeld[own] {
		out = append(out, ForHold)
	}
	if annotated(entries[own], wellknown.DeferUpgradeAnnotation) {
		out = append(out, ForDefer)
	}
	return out
}

// controlPlaneWaitReasons returns ForControlPlane if the control plane must upgrade first, and also
// ForChain if that takes several minor versions.
func (p *Pool) controlPlaneWaitReasons() []string {
	controlPlane := p.controlPlane()
	if controlPlane == nil {
		return nil
	}

	wanted := version.ParseOrZero(p.pendingTopologyUpgrade.To)
	specVersion := version.ParseOrZero(controlPlane.Get("spec", "version").Text())
	runningVersion := version.ParseOrZero(controlPlane.Get("status", "version").Text())
	switch {
	case version.Older(specVersion, wanted, version.IgnoreBuild):
		out := []string{ForControlPlane}
		if wanted.Minor()-version.ParseOrZero(p.pendingTopologyUpgrade.From).Minor() > 1 {
			out = append(out, ForChain)
		}
		return out
	case !runningVersion.IsZero() && version.Older(runningVersion, wanted, version.IgnoreBuild):
		return []string{ForControlPlane}
	}
	return nil
}

// workersLagControlPlane reports whether workers have to follow before the control plane
// takes its next step. It does not wait for a pinned pool, which upgrades on its own.
func (p *Pool) workersLagControlPlane() bool {
	controlPlaneVersion := version.ParseOrZero(p.Object.Get("spec", "version").Text())
	return slices.ContainsFunc(p.workers(), func(o *model.Object) bool {
		lags := version.Older(version.ParseOrZero(o.Get("spec", "template", "spec", "version").Text()), controlPlaneVersion, version.IgnoreBuild) || p.input.isUpgrading(o)
		return lags && p.isUnpinnedWorker(o)
	})
}

// atUpgradeConcurrencyLimit reports whether a MachineDeployment waits for others to finish their upgrade.
// Cluster API counts MachinePools separately, by the versions of their Nodes, so only the Cluster's
// condition shows that one of those waits.
func (p *Pool) atUpgradeConcurrencyLimit() bool {
	if p.Object.GroupKind() != model.MachineDeploymentKind {
		return false
	}

	text, _ := p.cluster.Annotation(wellknown.UpgradeConcurrencyAnnotation)
	limit, err := strconv.Atoi(text)
	if err != nil || limit < 1 {
		limit = 1
	}
	return len(p.otherUpgradingWorkers()) >= limit
}

func (p *Pool) otherUpgradingWorkers() []*model.Object {
	return lists.Filter(p.workers(), func(o *model.Object) bool { return o != p.Object && p.input.isUpgrading(o) })
}

// isUpgrading reports whether a MachineDeployment has machines of another version than its spec.
func (index *indexedInput) isUpgrading(md *model.Object) bool {
	wanted := md.Get("spec", "template", "spec", "version").Text()
	return slices.ContainsFunc(index.children(model.MachineSetKind, md), func(set *model.Object) bool {
		return reportedReplicas(set) > 0 && set.Get("spec", "template", "spec", "version").Text() != wanted
	})
}
