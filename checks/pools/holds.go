package pools

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// holds are the reasons for which the pool waits by design.
func (p *Pool) holds() []health.Hold {
	var out []health.Hold
	if by, paused := p.paused(); paused {
		c := conditions.Of(p.Object).Get("Paused")
		pause := health.Condition{Reason: "Paused", Message: "it is paused (" + by.value.Path() + ")"}
		if c.True() {
			pause.Changed = c.Changed
		}
		out = append(out, health.Hold{
			Kind: health.HoldPaused, Object: by.object, Condition: pause, Until: "the pause of " + by.object.Kind + "/" + by.object.Name + " to end",
			Advice: "to continue, remove " + by.value.Path() + " from " + by.object.Kind + " " + by.object.Name,
		})
	}

	waitingFor := p.WaitingFor
	onDeleteUnnoticed := len(waitingFor) == 0 && p.Rollout.How == ForDeletion
	if onDeleteUnnoticed && p.changes() {
		waitingFor = []string{ForDeletion} // only the counters show the outdated machines
	}
	if p.busy() {
		return out
	}

	for _, reason := range waitingFor {
		out = append(out, p.hold(reason))
	}
	return out
}

// busy reports whether machines come or go although something else waits.
func (p *Pool) busy() bool {
	if p.Rollout.How != ForDeletion && p.old() > 0 {
		return true
	}
	if p.leaving > 0 {
		return true
	}

	countsMachines := p.counted && p.managed == ""
	return countsMachines && p.total < deref(p.Rollout.Desired)
}

// hold words one of the reasons in WaitingFor.
func (p *Pool) hold(reason string) health.Hold {
	switch reason {
	case ForDeletion:
		return health.OnDeleteHold(p.Object, p.Namespace)
	case ForHold:
		return p.deferredUpgrade(holdAnnotation, "the pool upgrades when the hold-upgrade-sequence annotation is removed from the topology")
	case ForDefer:
		return p.deferredUpgrade(deferAnnotation, "the pool upgrades when the defer-upgrade annotation is removed from the topology")
	case ForConcurrency:
		others := p.upgrading()
		names := lists.Few(lists.Map(others, func(o *model.Object) string { return o.Name }), 3)
		return p.pendingUpgrade(others, "the upgrade of "+names, "the pool upgrades when another pool of the Cluster has finished upgrading")
	case ForControlPlane:
		return p.pendingUpgrade([]*model.Object{p.plane()}, "the upgrade of the control plane", "the pool upgrades when the control plane has finished upgrading")
	case ForChain:
		return p.pendingUpgrade(p.upgrading(), "the other pools to finish this step of the upgrade", "the upgrade takes several steps of one minor version each")
	case ForHook:
		h := p.heldByTopology("the upgrade continues when the lifecycle hook in the Cluster's TopologyReconciled condition stops blocking")
		h.Ends = h.Condition.Changed.Add(p.fleet.Clock.Limit(health.TopologyLimit))
		return h
	}
	return p.heldByTopology("the topology controller has put the upgrade on hold: see the Cluster's TopologyReconciled condition")
}

// pendingUpgrade is the wait for other pools, which the Cluster's spec shows.
func (p *Pool) pendingUpgrade(others []*model.Object, until, advice string) health.Hold {
	c := health.Condition{Reason: "UpgradePending", Message: "its upgrade to " + p.pending.To + " waits for " + until}
	if p.pending.By != nil {
		c.Changed = parseTime(p.pending.By.At)
	}
	return health.Hold{Kind: health.HoldOthersFirst, Object: p.Object, Condition: c, Others: others, Until: until, Advice: advice}
}

func (p *Pool) deferredUpgrade(annotation, advice string) health.Hold {
	h := p.pendingUpgrade(nil, "annotation "+annotation+" to be removed", advice)
	h.Kind = health.HoldDeferred
	h.Condition.Reason = "UpgradeDeferred"
	return h
}

// heldByTopology is a wait that only the Cluster's condition shows.
func (p *Pool) heldByTopology(advice string) health.Hold {
	c, _ := p.topologyCondition()
	return health.Hold{
		Kind:      health.HoldOthersFirst,
		Object:    p.owner,
		Condition: c,
		Others:    p.namedIn(c.Message),
		Until:     "the topology controller to continue the upgrade",
		Advice:    advice,
	}
}

// namedIn finds the other workers that a message names.
func (p *Pool) namedIn(message string) []*model.Object {
	words := strings.FieldsFunc(message, func(r rune) bool { return strings.ContainsRune(" ,\n", r) })
	return lists.Filter(p.workers(), func(o *model.Object) bool { return o != p.Object && slices.Contains(words, o.Name) })
}
