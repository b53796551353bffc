package drain

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
)

// replica is a pod in the drain simulation. It keeps its identity when the pod is evicted and recreated.
type replica struct {
	pod *pod
	fit *nodeFit
	// countsInBudget is true if its eviction uses up an allowed disruption, and its start returns one.
	countsInBudget bool
	// isEvictable is false if a drain leaves it on its Node.
	isEvictable bool

	antiAffinity []*domainCounter
	affinity     []*domainCounter
	spreads      []spread
	// countedBy are the counters of the pod groups that it belongs to.
	countedBy []*domainCounter

	// node is nil while the replica is pending.
	node *simNode
}

// spread is a topology spread constraint with DoNotSchedule.
type spread struct {
	*domainCounter
	maxSkew    int
	minDomains int
}

// counterKey selects the pods (group) that a domainCounter counts per topology domain. For a spread
// constraint, layout has the eligible Nodes.
type counterKey struct {
	group        *podGroup
	layout       *spreadLayout
	honorsTaints bool
}

// maxRelatedPods bounds how many pods of other workloads are placed with those of a budget.
// A constraint that would bring in more is left out.
const maxRelatedPods = 500

// budgetWorkload is the pods of one PodDisruptionBudget, and the pods on which their placement depends.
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
			w.replicaOf(p).countsInBudget = f.countsInBudget(p)
		}
	}

	// Constraints bring in further replicas, which have constraints of their own.
	for next := 0; next < len(w.replicas); next++ {
		w.addConstraints(w.replicas[next])
	}
	return w
}

// countsInBudget reports whether evicting or starting the pod changes the budget's allowed disruptions.
func (f *forecast) countsInBudget(p *pod) bool {
	if p.NodeName == "" {
		return !isDaemonOrStatic(p)
	}

	plan := f.evictedBy[p]
	switch {
	case plan == nil, len(p.Budgets) > 1:
		return false
	case plan.Kubectl && toleratesCordon(p):
		return false // it can start again on its Node, and that drain does not evict it twice
	}
	return p.Healthy()
}

func isDaemonOrStatic(p *pod) bool { return p.Mirror || p.Controller.Kind == "DaemonSet" }

func (w *budgetWorkload) replicaOf(p *pod) *replica {
	if r, found := w.byPod[p]; found {
		return r
	}

	r := &replica{pod: p, fit: &nodeFit{}, isEvictable: p.NodeName == "" || w.forecast.evictedBy[p] != nil}
	if !isDaemonOrStatic(p) {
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
		if counter := w.counterFor(counterKey{group: group}); counter != nil {
			r.antiAffinity = append(r.antiAffinity, counter)
		}
	}

	for _, term := range r.pod.Affinity {
		group := resolver.selectedBy(r.pod, term)
		if slices.ContainsFunc(group.pods, isDaemonOrStatic) {
			continue // new Nodes get such pods too
		}
		if counter := w.counterFor(counterKey{group: group}); counter != nil {
			r.affinity = append(r.affinity, counter)
		}
	}

	if !isDaemonOrStatic(r.pod) {
		w.addSpreadConstraints(r)
	}
}

func (w *budgetWorkload) addSpreadConstraints(r *replica) {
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
		counter := w.counterFor(counterKey{
			group:        w.forecast.resolver().countedBySpread(r.pod, constraint),
			layout:       w.forecast.layoutOf(key, r.pod),
			honorsTaints: key.honorsTaints,
		})
		if counter == nil {
			continue
		}
		r.spreads = append(r.spreads, spread{domainCounter: counter, maxSkew: int(constraint.MaxSkew), minDomains: int(ptr.Deref(constraint.MinDomains, 1))})
	}
}

// counterFor returns the counter for a key, and adds its pods to the set. It is nil if they are too many.
func (w *budgetWorkload) counterFor(key counterKey) *domainCounter {
	if counter, found := w.counters[key]; found {
		return counter
	}
	if max(len(key.group.pods), len(w.replicas)) > len(w.budget.Pods)+maxRelatedPods {
		return nil
	}

	counter := &domainCounter{counterKey: key}
	for _, p := range key.group.pods {
		member := w.replicaOf(p)
		member.countedBy = append(member.countedBy, counter)
	}
	w.counters[key] = counter
	if key.layout != nil {
		w.spreadCounters = append(w.spreadCounters, counter)
	}
	return counter
}
