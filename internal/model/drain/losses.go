package drain

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"
)

// ending is the most hopeful state after some plans. It proves that no order of Nodes can finish:
// after a budget's last eviction, the pods that it needs must all run on Nodes that last.
type ending struct {
	*workset
	completed map[*Plan]bool
}

// lostWith is the fewest pods that never run again, or 0 if the plan has no part in that.
func (w *workset) lostWith(plan *Plan) int {
	e := ending{w, map[*Plan]bool{}}
	for i := range w.forecast.Plans {
		other := &w.forecast.Plans[i]
		e.completed[other] = other.Timeout == 0 && !other.Tentative
	}

	e.completed[plan] = false
	without := e.lost()
	e.completed[plan] = true
	if lost := e.lost(); lost > without {
		return lost
	}
	return 0
}

func (s *site) mayReturn() bool { return s.successor != nil && s.mayRejoin }

func (e ending) mayLast(s *site) bool {
	switch {
	case s.origin != existing, !e.completed[s.plan]:
		return true
	case s.plan.Fate == Updated, s.mayReturn():
		return true
	}
	return s.plan.Kept > 0
}

func (e ending) lost() int {
	stranded := map[*Plan][]*pod{}
	rivals := map[*podGroup][]*replica{}
	for _, p := range healthy(e.budget.Pods) {
		r := e.byPod[p]
		own := e.forecast.sites.byName[p.NodeName]
		switch {
		case r == nil, own == nil:
		case own.plan != nil && !r.guarded:
		case e.completed[own.plan] && e.isStranded(r, own):
			stranded[own.plan] = append(stranded[own.plan], p)
		default:
			if groups := e.forecast.terms().mutualRivals(p); len(groups) > 0 && !isPerNode(p) {
				rivals[groups[0]] = append(rivals[groups[0]], r)
			}
		}
	}

	lost := 0
	for plan, pods := range stranded {
		lost += len(pods) - mostOnNodes(pods, plan.Kept)
	}
	for group, replicas := range rivals {
		lost += max(0, len(replicas)-e.room(replicas, group.topologyKey))
	}
	return lost
}

// isStranded reports whether a pod is lost once its Node is drained.
func (e ending) isStranded(r *replica, own *site) bool {
	if r.isGoneForGood() {
		return true
	}
	if own.plan.Fate == Updated || own.mayReturn() {
		return false
	}

	for _, s := range e.forecast.sites.all {
		if s == own || !r.fit.admits(s) {
			continue
		}
		if e.mayLast(s) {
			return false
		}
	}
	return true
}

// room is how many of the replicas can run at most, if each needs a domain of its own.
func (e ending) room(replicas []*replica, topologyKey string) int {
	homes := sets.New[*site]()
	occupied := sets.New[string]()
	distinct := sets.New[*fit]()
	for _, r := range replicas {
		own := e.forecast.sites.byName[r.pod.NodeName]
		homes.Insert(own)
		occupied.Insert(own.object.Labels[topologyKey])
		distinct.Insert(r.fit)
	}
	if len(occupied) < len(replicas) {
		return len(replicas) // running pods may go on breaking the rule
	}

	for ft := range distinct {
		for _, s := range e.forecast.sites.all {
			if ft.admits(s) {
				homes.Insert(s)
			}
		}
	}

	domains := sets.New[string]()
	perPlan := map[*Plan]int{}
	for s := range homes {
		domain, found := s.object.Labels[topologyKey]
		if !found || s.origin == onDemand {
			return len(replicas)
		}
		if e.mayLast(s) {
			domains.Insert(domain)
			perPlan[s.plan]++
		}
	}

	nodes := 0
	for plan, count := range perPlan {
		if e.completed[plan] {
			count = min(count, e.forecast.sites.finalSize(plan))
		}
		nodes += count
	}
	return min(len(domains), nodes)
}

// mostOnNodes is how many of the pods run on the given number of Nodes at most.
func mostOnNodes(pods []*pod, nodes int) int {
	perNode := map[string]int{}
	for _, p := range pods {
		perNode[p.NodeName]++
	}

	counts := slices.Sorted(maps.Values(perNode))
	most := 0
	for _, count := range counts[max(0, len(counts)-nodes):] {
		most += count
	}
	return most
}
