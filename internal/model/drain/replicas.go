package drain

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
)

// replica is a pod, and the pods that replace it.
type replica struct {
	pod *pod
	fit *fit
	// guarded is true if its eviction takes one from the budget, and its start gives one back.
	guarded bool
	// evicted is false if a drain leaves it on its Node.
	evicted bool

	rivals   []*tally
	partners []*tally
	spreads  []spread
	// countedBy are the tallies of the groups that it belongs to.
	countedBy []*tally

	// at is nil while it has no Node.
	at *site
}

// spread is a topology spread constraint with DoNotSchedule.
type spread struct {
	*tally
	maxSkew    int
	minDomains int
}

// tallyKey says what a tally counts. All but the group is only for a spread.
type tallyKey struct {
	group        *podGroup
	layout       *layout
	honorsTaints bool
}

// relatedPods bounds how many pods of other workloads are placed with those of a budget.
// A constraint that would bring in more is left out.
const relatedPods = 500

// workset is the pods of a budget, and those on which their placement depends.
type workset struct {
	forecast *forecast
	budget   *budget
	replicas []*replica
	byPod    map[*pod]*replica
	tallies  map[tallyKey]*tally
	// spreads are the tallies that count Nodes too.
	spreads []*tally
}

func (f *forecast) newWorkset(b *budget) *workset {
	w := &workset{forecast: f, budget: b, byPod: map[*pod]*replica{}, tallies: map[tallyKey]*tally{}}
	for _, p := range b.Pods {
		if isLive(p) {
			w.replicaOf(p).guarded = f.isGuarded(p)
		}
	}

	// Constraints bring in further replicas, which have constraints of their own.
	for next := 0; next < len(w.replicas); next++ {
		w.constrain(w.replicas[next])
	}
	return w
}

func (f *forecast) isGuarded(p *pod) bool {
	if p.NodeName == "" {
		return !isPerNode(p)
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

func isPerNode(p *pod) bool { return p.Mirror || p.Controller.Kind == "DaemonSet" }

func (w *workset) replicaOf(p *pod) *replica {
	if r, found := w.byPod[p]; found {
		return r
	}

	r := &replica{pod: p, fit: &fit{}, evicted: p.NodeName == "" || w.forecast.evictedBy[p] != nil}
	if !isPerNode(p) {
		r.fit = w.forecast.fitOf(p)
	}
	w.byPod[p] = r
	w.replicas = append(w.replicas, r)
	return r
}

func (w *workset) constrain(r *replica) {
	resolver := w.forecast.terms()
	for _, group := range resolver.rivals[r.pod] {
		if t := w.tallyOf(tallyKey{group: group}); t != nil {
			r.rivals = append(r.rivals, t)
		}
	}

	for _, term := range r.pod.Affinity {
		group := resolver.selectedBy(r.pod, term)
		if slices.ContainsFunc(group.pods, isPerNode) {
			continue // new Nodes get such pods too
		}
		if t := w.tallyOf(tallyKey{group: group}); t != nil {
			r.partners = append(r.partners, t)
		}
	}

	if !isPerNode(r.pod) {
		w.constrainSpread(r)
	}
}

func (w *workset) constrainSpread(r *replica) {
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
		t := w.tallyOf(tallyKey{
			group:        w.forecast.terms().spreadOver(r.pod, constraint),
			layout:       w.forecast.layoutOf(key, r.pod),
			honorsTaints: key.honorsTaints,
		})
		if t == nil {
			continue
		}
		r.spreads = append(r.spreads, spread{t, int(constraint.MaxSkew), int(ptr.Deref(constraint.MinDomains, 1))})
	}
}

// tallyOf is nil if the group brings in too many pods.
func (w *workset) tallyOf(key tallyKey) *tally {
	if t, found := w.tallies[key]; found {
		return t
	}
	if max(len(key.group.pods), len(w.replicas)) > len(w.budget.Pods)+relatedPods {
		return nil
	}

	t := &tally{tallyKey: key}
	for _, p := range key.group.pods {
		member := w.replicaOf(p)
		member.countedBy = append(member.countedBy, t)
	}
	w.tallies[key] = t
	if key.layout != nil {
		w.spreads = append(w.spreads, t)
	}
	return t
}
