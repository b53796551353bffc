package drain

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
)

// budgetWorkload is the pods of one PodDisruptionBudget, and the pods on which their placement depends.
// A drain simulation moves only these.
//
// If the budget's pods have anti-affinity by zone to another workload, that workload's pods are included,
// and a domainCounter tracks how many of them run in each zone.
type budgetWorkload struct {
	forecast       *forecast
	budget         *budget
	replicas       []*replica
	byPod          map[*pod]*replica
	counters       map[counterKey]*domainCounter
	spreadCounters []*domainCounter
}

func (f *forecast) newBudgetWorkload(b *budget) *budgetWorkload {
	w := &budgetWorkload{forecast: f, budget: b, byPod: map[*pod]*replica{}, counters: map[counterKey]*domainCounter{}}
	for _, p := range b.Pods {
		if isLive(p) {
			w.ensureReplica(p).countsInBudget = f.countsInBudget(p)
		}
	}

	// Constraints bring in further replicas, which have constraints of their own.
	for next := 0; next < len(w.replicas); next++ {
		w.addConstraints(w.replicas[next])
	}
	return w
}

// replica is a pod in the drain simulation. It keeps its identity when the pod is evicted and recreated.
type replica struct {
	pod *pod
	// fit has the Nodes that the pod's node selector, tolerations and volumes allow.
	fit *nodeFit
	// countsInBudget is true if its eviction uses up an allowed disruption, and its start returns one.
	countsInBudget bool
	// isEvictable is false if a drain leaves it on its Node.
	isEvictable bool

	// The scheduler reads these counters to place the replica. There is one for each constraint.
	antiAffinity []*domainCounter
	affinity     []*domainCounter
	spreads      []spread
	// countedBy are the counters whose selector matches the replica. They change when it moves.
	countedBy []*domainCounter

	// node is nil while the replica is pending.
	node *simNode
}

// spread is a topology spread constraint with DoNotSchedule.
type spread struct {
	counter    *domainCounter
	maxSkew    int
	minDomains int
}

// counterKey says what a domainCounter counts. Equal constraints share a counter.
type counterKey struct {
	// group has the pods that the constraint selects, and its topology key.
	group *podGroup
	// layout has the Nodes that a spread constraint considers. It is nil for an affinity term.
	layout       *spreadLayout
	honorsTaints bool
}

func (key counterKey) isForSpread() bool { return key.layout != nil }

// maxRelatedPods bounds how many pods of other workloads are placed with those of a budget.
// A constraint that would bring in more is left out.
const maxRelatedPods = 500

// countsInBudget reports whether evicting or starting the pod changes the budget's allowed disruptions.
func (f *forecast) countsInBudget(p *pod) bool {
	if isUnscheduled(p) {
		return !isDaemonOrStatic(p) // it may start on a new Node
	}

	drain := f.evictedBy[p]
	isEvicted := drain != nil
	switch {
	case !isEvicted:
		return false
	case len(p.Budgets) > 1:
		return false // Kubernetes refuses to evict it, which is reported separately
	case drain.Kubectl && toleratesCordon(p):
		// Its replacement can start on the same Node, and gives the disruption back. A drain that works
		// like `kubectl drain` does not evict that replacement.
		return false
	}
	return p.Healthy()
}

func isDaemonOrStatic(p *pod) bool { return p.Mirror || p.Controller.Kind == "DaemonSet" }

// ensureReplica adds the pod to the workload, unless it is there already.
func (w *budgetWorkload) ensureReplica(p *pod) *replica {
	if r, found := w.byPod[p]; found {
		return r
	}

	mayMove := isUnscheduled(p) || w.forecast.evictedBy[p] != nil
	r := &replica{pod: p, isEvictable: mayMove}
	if isDaemonOrStatic(p) {
		r.fit = &nodeFit{} // It is bound to its Node, so it fits no other.
	} else {
		r.fit = w.forecast.fitOf(p)
	}
	w.byPod[p] = r
	w.replicas = append(w.replicas, r)
	return r
}

// addConstraints gives the replica a counter for each of its affinity terms and spread constraints. The
// pods that these select become replicas too, since their moves change where this one fits.
func (w *budgetWorkload) addConstraints(r *replica) {
	resolver := w.forecast.resolver()
	for _, group := range resolver.antiAffinity[r.pod] {
		if counter := w.ensureCounter(counterKey{group: group}); counter != nil {
			r.antiAffinity = append(r.antiAffinity, counter)
		}
	}

	for _, term := range r.pod.Affinity {
		group := resolver.selectedBy(r.pod, term)
		if slices.ContainsFunc(group.pods, isDaemonOrStatic) {
			continue // New Nodes get such pods too, so the term is met there.
		}
		if counter := w.ensureCounter(counterKey{group: group}); counter != nil {
			r.affinity = append(r.affinity, counter)
		}
	}

	if !isDaemonOrStatic(r.pod) {
		w.addSpreadConstraints(r)
	}
}

func (w *budgetWorkload) addSpreadConstraints(r *replica) {
	// The scheduler considers only the Nodes that have the topology keys of all of the pod's constraints.
	var keys []string
	for i := range r.pod.Spread {
		keys = append(keys, r.pod.Spread[i].TopologyKey)
	}

	for i := range r.pod.Spread {
		constraint := &r.pod.Spread[i]
		key := layoutKey{
			fit:            r.fit,
			honorsAffinity: ptr.Deref(constraint.NodeAffinityPolicy, "") != corev1.NodeInclusionPolicyIgnore,
			honorsTaints:   ptr.Deref(constraint.NodeTaintsPolicy, "") == corev1.NodeInclusionPolicyHonor,
			topologyKey:    constraint.TopologyKey,
			topologyKeys:   strings.Join(keys, " "),
		}
		counter := w.ensureCounter(counterKey{
			group:        w.forecast.resolver().countedBySpread(r.pod, constraint),
			layout:       w.forecast.layoutOf(key, r.pod),
			honorsTaints: key.honorsTaints,
		})
		if counter == nil {
			continue
		}
		r.spreads = append(r.spreads, spread{counter: counter, maxSkew: int(constraint.MaxSkew), minDomains: int(ptr.Deref(constraint.MinDomains, 1))})
	}
}

// ensureCounter returns the counter for a key, and adds the pods that it counts to the workload. It
// returns nil if they exceed maxRelatedPods.
func (w *budgetWorkload) ensureCounter(key counterKey) *domainCounter {
	if counter, found := w.counters[key]; found {
		return counter
	}
	limit := len(w.budget.Pods) + maxRelatedPods
	if len(key.group.pods) > limit || len(w.replicas) > limit {
		return nil
	}

	counter := &domainCounter{key: key}
	for _, p := range key.group.pods {
		member := w.ensureReplica(p)
		member.countedBy = append(member.countedBy, counter)
	}
	w.counters[key] = counter
	if key.isForSpread() {
		w.spreadCounters = append(w.spreadCounters, counter)
	}
	return counter
}

func isUnscheduled(p *pod) bool { return p.NodeName == "" }
