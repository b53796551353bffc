package drain

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// A small cluster is simulated in more orders: they are cheap, and matter most where Nodes are few.
const (
	fewestOrders    = 3
	mostOrders      = 16
	drainsPerBudget = 500
)

// placement is what becomes of one budget when its pods move.
type placement struct {
	// stalls has the plans that wait for a pod without a Node, in some order of Nodes.
	stalls map[*Plan]*Obstacle
	// freed is true if the budget allows an eviction once the first new Nodes have joined.
	freed bool
}

func (f *forecast) place(b *budget) placement {
	w := f.newWorkset(b)
	result := placement{stalls: map[*Plan]*Obstacle{}, freed: true}
	if shortcut.Allowed() && w.cannotStall() {
		result.freed = b.Status.DisruptionsAllowed > 0
		return result
	}

	for order := range min(mostOrders, max(fewestOrders, drainsPerBudget/len(f.cluster.Nodes))) {
		sim := w.simulate(order)
		if sim.allowed <= 0 {
			// Unhealthy pods may recover. See what would follow.
			result.freed = false
			sim.allowed = max(sim.allowed, spare(b))
		}
		sim.findStalls(result.stalls)
	}
	return result
}

func (w *workset) cannotStall() bool {
	for _, r := range w.replicas {
		if !r.guarded {
			continue
		}
		if r.pod.NodeName == "" || !r.alwaysFindsNode() {
			return false
		}
	}
	return true
}

func (sim *simulation) findStalls(stalls map[*Plan]*Obstacle) {
	for timedOut := true; timedOut; {
		stalled := sim.run()
		for _, run := range stalled {
			if stalls[run.plan] != nil {
				continue
			}
			if o := sim.obstacle(run); o != nil {
				stalls[run.plan] = o
			}
		}

		timedOut = false
		for _, run := range stalled {
			if run.plan.Timeout > 0 {
				sim.finish(run, run.draining[0])
				timedOut = true
			}
		}
	}
}

// obstacle says why a pool has stalled. It is nil unless a pod lacks a Node.
func (sim *simulation) obstacle(run *poolRun) *Obstacle {
	var waiting *replica
	for _, r := range sim.pending {
		if r.guarded {
			waiting = r
		}
	}
	if waiting == nil {
		return nil
	}

	g := guardedPods{budget: sim.budget}
	for _, p := range sim.budget.Pods {
		if sim.forecast.evictedBy[p] == run.plan && p.Healthy() {
			g.pods = append(g.pods, p)
		}
	}

	why, fix := sim.whyPending(waiting, run.plan)
	predicate := "waits for an evicted pod that cannot start again: " + waiting.pod.Name + " " + why
	if op := operatorOfBudget(sim.budget); op != nil && op.Rebalances {
		return g.obstacle(NoRoom, AtRisk, predicate, "check that "+op.Name+" has the Nodes and disks to replace it")
	}

	spared := spare(sim.budget)
	if lost := sim.lostWith(run.plan); lost > spared && len(g.pods) > 0 {
		predicate = fmt.Sprintf("spares %s, and %d cannot come back: %s %s", plural.Count(spared, "pod"), lost, waiting.pod.Name, why)
		return g.obstacle(PodsLost, blockedUnlessCompleting(g.pods), predicate, fix)
	}
	return g.obstacle(NoRoom, AtRisk, predicate, fix)
}

// nearMiss is the site that comes closest to taking a replica.
type nearMiss struct {
	site  *site
	grade grade
	tally *tally
}

func (sim *simulation) nearestMiss(r *replica) nearMiss {
	var nearest nearMiss
	f := r.filter()
	for _, s := range sim.prospects(r) {
		// Among equals the last counts, which is a new Node if there is one.
		if result, t := f.grade(s); result >= nearest.grade && !s.isReservedFrom(result) {
			nearest = nearMiss{s, result, t}
		}
	}
	return nearest
}

// prospects are the open sites. If only Nodes that go would take the replica, that is the deeper
// cause, and they are the final sites instead.
func (sim *simulation) prospects(r *replica) []*site {
	all := sim.forecast.sites
	if slices.ContainsFunc(r.fit.usable, all.mayBeFinal) {
		return lists.Filter(all.all, func(s *site) bool { return sim.states[s.index] == open })
	}
	return lists.Filter(all.all, all.mayBeFinal)
}

func (ss *sites) mayBeFinal(s *site) bool {
	if s.plan == nil {
		return s.origin != onDemand
	}
	return s.successor == nil && ss.finalSize(s.plan) > 0
}

// isReservedFrom reports whether a Node has always been for other pods, as those of a control plane are.
func (s *site) isReservedFrom(result grade) bool {
	_, isControlPlane := s.object.Labels["node-role.kubernetes.io/control-plane"]
	return result == tainted && (s.origin == existing || isControlPlane)
}

// whyPending continues a sentence that begins with the pod's name.
func (sim *simulation) whyPending(r *replica, plan *Plan) (why, fix string) {
	if r.isGoneForGood() {
		return "has no controller", "run the pods in a Deployment or StatefulSet, or delete the budget"
	}

	moreNodes := "keep or add Nodes that it can run on"
	if plan.lacksOnlySurge(r) {
		moreNodes = "give the pool a maxSurge of 1"
	}

	workload := workloadName(r.pod)
	switch miss := sim.nearestMiss(r); miss.grade {
	case notSelected:
		return "selects none of the Nodes that are left" + sim.unlessHostRejoins(r), moreNodes + ", or change the node selector or affinity of " + workload
	case lacksItsVolume:
		return sim.whyVolumeHolds(r, miss.site, moreNodes)
	case tainted:
		_, taint := miss.site.gradeTaints(r.pod.Tolerations)
		fix = "add a toleration to " + workload + " first, or " + moreNodes + "; if an agent removes the taint at startup, suppress this finding"
		return "does not tolerate the taint " + taint.ToString() + " of the new Nodes", fix
	case repelled:
		return "is kept off the other Nodes by pod anti-affinity over " + miss.tally.group.topologyKey, moreNodes + ", or make the anti-affinity preferred"
	case lacksPartner:
		return "finds no other Node that meets its pod affinity over " + miss.tally.group.topologyKey, "make the pod affinity of " + workload + " preferred"
	case skewed:
		why = "would break its topology spread over " + miss.tally.group.topologyKey
		if miss.tally.honorsTaints {
			return why, moreNodes + ", or set whenUnsatisfiable: ScheduleAnyway in " + workload
		}
		return why + ", which counts cordoned and tainted Nodes", "set nodeTaintsPolicy: Honor or whenUnsatisfiable: ScheduleAnyway in " + workload
	default:
		return "fits on no other Node", moreNodes + ", or relax the budget"
	}
}

func (p *Plan) lacksOnlySurge(r *replica) bool {
	if p.Surge > 0 || p.Growth < 0 {
		return false
	}
	return slices.ContainsFunc(r.fit.usable, func(s *site) bool { return s.origin == replacement && s.plan == p })
}

func (sim *simulation) whyVolumeHolds(r *replica, other *site, moreNodes string) (why, fix string) {
	volume := sim.forecast.volumeOutOfReach(r.pod, other)
	why = "has its volume " + volume.Name
	for _, term := range volume.NodeAffinity.NodeSelectorTerms {
		for _, required := range term.MatchExpressions {
			if required.Operator == corev1.NodeSelectorOpIn && !sim.forecast.sites.hostKeys.Has(required.Key) {
				return why + " in " + enumerate(required.Values) + ", where no Node is left for it", moreNodes + ", or move the data first"
			}
		}
	}
	return why + " on a Node that is drained" + sim.unlessHostRejoins(r),
		"move the data to volumes that outlast a Node, or delete each claim after its eviction if the data can be rebuilt"
}

func (sim *simulation) unlessHostRejoins(r *replica) string {
	if own := sim.forecast.sites.byName[r.pod.NodeName]; own != nil && own.mayReturn() {
		return ", unless its host joins again with the same name and disks"
	}
	return ""
}
