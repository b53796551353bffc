package pools

import (
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubelet"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// waitsByDesign returns a Hold for each reason for which the pool stands still on purpose, so that it is
// not reported as stuck. While machines are being created or deleted, only a pause counts: a deferred
// upgrade, for example, does not excuse a scale-up that hangs.
func (p *Pool) waitsByDesign() []health.Hold {
	var holds []health.Hold
	if pausedBy, paused := p.findPause(); paused {
		holds = append(holds, p.pauseHold(pausedBy))
	}

	reasons := p.WaitingFor
	if len(reasons) == 0 && p.isReplacedByHand() && p.hasPendingChange() {
		// WaitingFor lacks this reason if only the status counters show the outdated machines.
		reasons = []string{ForDeletion}
	}
	if p.isReplacingOrScaling() {
		return holds
	}
	return append(holds, lists.Map(reasons, p.holdFor)...)
}

// isReplacedByHand reports whether outdated machines stay until the user replaces them.
func (p *Pool) isReplacedByHand() bool {
	return p.Rollout.How == rollout.OnDelete || p.comparison.manualReplacementReason != ""
}

// findManualReplacementReason returns why the provider does not replace the outdated instances of a MachinePool.
// It returns "" if the provider does, or if no instance is known to be outdated.
func (p *Pool) findManualReplacementReason() string {
	// Newer kubelets count as outdated only on the guess that a recent edit has lowered the version.
	outdated := p.outdatedKubelets(lists.Map(p.Versions.Running, func(r Running) string { return r.Version }))
	isOlder := func(v string) bool { return kubelet.Compare(v, p.wantedVersion()) == kubelet.Older }
	onlyNewerKubelets := len(outdated) > 0 && !slices.ContainsFunc(outdated, isOlder)
	if p.outdatedCount() <= 0 || onlyNewerKubelets {
		return ""
	}
	gk := model.RefKind(p.infrastructureRef())
	state := provider.State{Object: poolspec.DecodeObject(p.infrastructurePool()), MachinePool: poolspec.DecodeObject(p.Object)}
	return provider.MachinePool(gk.Group, gk.Kind).ManualReplacementReason(state)
}

func (p *Pool) manualReplacementHold(reason string) health.Hold {
	return health.Hold{
		Kind:      health.HoldOnDelete,
		Object:    p.Object,
		Condition: health.Condition{Reason: "ManualReplacement", Message: "its outdated instances are not replaced automatically: " + reason},
		Until:     "the outdated instances to be replaced manually",
		Advice:    "drain and replace the outdated instances yourself, one at a time, or enable automatic replacement",
	}
}

func (p *Pool) pauseHold(pausedBy objectField) health.Hold {
	o, field := pausedBy.object, pausedBy.value.Path()
	pause := health.Condition{Reason: "Paused", Message: "it is paused (" + field + ")"}
	if c := conditions.Of(p.Object).Get("Paused"); c.True() {
		pause.Changed = c.Changed
	}
	return health.Hold{
		Kind:      health.HoldPaused,
		Object:    o,
		Condition: pause,
		Until:     "the pause of " + o.Kind + "/" + o.Name + " to end",
		Advice:    "to continue, remove " + field + " from " + o.Kind + " " + o.Name + ", once the reason for the pause is over",
	}
}

// isReplacingOrScaling reports whether machines are created or deleted, even if another change waits.
func (p *Pool) isReplacingOrScaling() bool {
	if !p.isReplacedByHand() && p.outdatedCount() > 0 {
		return true
	}
	if p.comparison.deletingMachines > 0 {
		return true
	}

	// A managed control plane reports a version instead of machines.
	totalIsKnown := p.comparison.countedAllOutdated && !p.comparison.isOfManagedControlPlane()
	return totalIsKnown && p.comparison.totalMachines < ptr.Deref(p.Rollout.Desired, 0)
}

// holdFor describes one of the reasons in WaitingFor. All but ForDeletion delay an upgrade that the
// Cluster's topology requests. Hold.Until completes the sentence "it waits for".
func (p *Pool) holdFor(reason string) health.Hold {
	switch reason {
	case ForDeletion:
		if reason := p.comparison.manualReplacementReason; reason != "" {
			return p.manualReplacementHold(reason)
		}
		return health.OnDeleteHold(p.Object)
	case ForHold:
		return p.deferredUpgradeHold(wellknown.HoldUpgradeSequenceAnnotation, "the pool upgrades when the hold-upgrade-sequence annotation is removed from the topology")
	case ForDefer:
		return p.deferredUpgradeHold(wellknown.DeferUpgradeAnnotation, "the pool upgrades when the defer-upgrade annotation is removed from the topology")
	case ForConcurrency:
		others := p.otherUpgradingWorkers()
		names := lists.JoinAtMost(lists.Map(others, func(o *model.Object) string { return o.Name }), 3)
		return p.pendingUpgradeHold(others, "the upgrade of "+names, "the pool upgrades when another pool of the Cluster has finished upgrading")
	case ForControlPlane:
		return p.pendingUpgradeHold([]*model.Object{p.controlPlane()}, "the upgrade of the control plane", "the pool upgrades when the control plane has finished upgrading")
	case ForChain: // a chained upgrade, which pools with a pinned version do not follow
		others := lists.Filter(p.otherUpgradingWorkers(), p.isUnpinnedWorker)
		return p.pendingUpgradeHold(others, "the other pools to finish this step of the upgrade", "the upgrade takes several steps of one minor version each")
	case ForHook:
		h := p.topologyConditionHold("the upgrade continues when the lifecycle hook in the Cluster's TopologyReconciled condition stops blocking")
		// A hook excuses the wait only for a limited time.
		h.Ends = h.Condition.Changed.Add(p.input.Clock.Limit(health.TopologyLimit))
		return h
	}
	return p.topologyConditionHold("the topology controller has put the upgrade on hold: see the Cluster's TopologyReconciled condition")
}

// pendingUpgradeHold describes an upgrade that waits for other pools.
func (p *Pool) pendingUpgradeHold(others []*model.Object, until, advice string) health.Hold {
	c := health.Condition{Reason: "UpgradePending", Message: "its upgrade to " + p.pendingTopologyUpgrade.To + " waits for " + until}
	if lastEdit := p.pendingTopologyUpgrade.By; lastEdit != nil {
		c.Changed = parseTime(lastEdit.At)
	}
	return health.Hold{Kind: health.HoldOthersFirst, Object: p.Object, Condition: c, Others: others, Until: until, Advice: advice}
}

func (p *Pool) deferredUpgradeHold(annotation, advice string) health.Hold {
	h := p.pendingUpgradeHold(nil, "annotation "+annotation+" to be removed", advice)
	h.Kind = health.HoldDeferred
	h.Condition.Reason = "UpgradeDeferred"
	return h
}

// topologyConditionHold describes a wait that only the Cluster's TopologyReconciled condition shows.
func (p *Pool) topologyConditionHold(advice string) health.Hold {
	c, _ := p.topologyCondition()
	return health.Hold{
		Kind:      health.HoldOthersFirst,
		Object:    p.cluster,
		Condition: c,
		Others:    p.otherWorkersNamedIn(c.Message),
		Until:     "the topology controller to continue the upgrade",
		Advice:    advice,
	}
}

func (p *Pool) otherWorkersNamedIn(message string) []*model.Object {
	words := strings.FieldsFunc(message, func(r rune) bool { return strings.ContainsRune(" ,\n", r) })
	return lists.Filter(p.workers(), func(o *model.Object) bool { return o != p.Object && slices.Contains(words, o.Name) })
}
