package pools

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// waitsByDesign returns the pool's holds: the reasons for which it waits on purpose, such as a pause.
func (p *Pool) waitsByDesign() []health.Hold {
	var out []health.Hold
	if pausedBy, paused := p.findPause(); paused {
		c := conditions.Of(p.Object).Get("Paused")
		pause := health.Condition{Reason: "Paused", Message: "it is paused (" + pausedBy.value.Path() + ")"}
		if c.True() {
			pause.Changed = c.Changed
		}
		out = append(out, health.Hold{
			Kind: health.HoldPaused, Object: pausedBy.object, Condition: pause, Until: "the pause of " + pausedBy.object.Kind + "/" + pausedBy.object.Name + " to end",
			Advice: "to continue, remove " + pausedBy.value.Path() + " from " + pausedBy.object.Kind + " " + pausedBy.object.Name,
		})
	}

	waitingFor := p.WaitingFor
	onDeleteWithoutReason := len(waitingFor) == 0 && p.Rollout.How == rollout.OnDelete
	if onDeleteWithoutReason && p.hasPendingChange() {
		waitingFor = []string{ForDeletion} // only the counters show the outdated machines
	}
	if p.isReplacingOrScaling() {
		return out
	}

	for _, reason := range waitingFor {
		out = append(out, p.holdFor(reason))
	}
	return out
}

// isReplacingOrScaling reports whether machines are created or deleted, even if another change waits.
func (p *Pool) isReplacingOrScaling() bool {
	if p.Rollout.How != rollout.OnDelete && p.outdatedCount() > 0 {
		return true
	}
	if p.deletingMachines > 0 {
		return true
	}

	countsMachines := p.comparedAllMachines && !p.comparesOnlyVersion()
	return countsMachines && p.totalMachines < valueOrZero(p.Rollout.Desired)
}

// holdFor describes one of the reasons in WaitingFor. All but ForDeletion delay an upgrade that the
// Cluster's topology requests (pendingVersion). Hold.Until completes the sentence "it waits for".
func (p *Pool) holdFor(reason string) health.Hold {
	switch reason {
	case ForDeletion:
		return health.OnDeleteHold(p.Object, p.Namespace)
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
	case ForChain:
		return p.pendingUpgradeHold(p.otherUpgradingWorkers(), "the other pools to finish this step of the upgrade", "the upgrade takes several steps of one minor version each")
	case ForHook:
		h := p.topologyConditionHold("the upgrade continues when the lifecycle hook in the Cluster's TopologyReconciled condition stops blocking")
		h.Ends = h.Condition.Changed.Add(p.fleet.Clock.Limit(health.TopologyLimit))
		return h
	}
	return p.topologyConditionHold("the topology controller has put the upgrade on hold: see the Cluster's TopologyReconciled condition")
}

// pendingUpgradeHold describes an upgrade that waits for other pools.
func (p *Pool) pendingUpgradeHold(others []*model.Object, until, advice string) health.Hold {
	c := health.Condition{Reason: "UpgradePending", Message: "its upgrade to " + p.pendingVersion.To + " waits for " + until}
	if p.pendingVersion.By != nil {
		c.Changed = parseTime(p.pendingVersion.By.At)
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
