package drain

import (
	"cmp"
	"math/rand/v2"
	"slices"
)

type siteState uint8

const (
	absent siteState = iota
	open
	cordoned
)

// The first orders of Nodes are chosen. All later ones are random, with their number as the seed.
const (
	scarceFirst = iota
	scarceLast
)

// simulation plays a change for one budget, with one order of Nodes. All pools proceed together.
type simulation struct {
	*workset
	random *rand.Rand
	// states and residents are indexed like the sites.
	states    []siteState
	residents [][]*replica
	pools     []*poolRun

	pending []*replica
	// allowed is the budget's disruptionsAllowed, but negative if it lacks pods.
	allowed int
}

// poolRun is the progress of one plan.
type poolRun struct {
	plan *Plan
	size int
	// waiting, draining and coming are the old Nodes before and after their cordon, and the new ones before they join.
	waiting  []*site
	draining []*site
	coming   []*site
	joined   int
}

// simulate sets up the moment before the first cordon.
func (w *workset) simulate(order int) *simulation {
	all := w.forecast.sites
	status := w.budget.Status
	sim := &simulation{
		workset:   w,
		random:    rand.New(rand.NewPCG(uint64(order), 0)),
		states:    make([]siteState, len(all.all)),
		residents: make([][]*replica, len(all.all)),
		allowed:   int(cmp.Or(status.DisruptionsAllowed, min(0, status.CurrentHealthy-status.DesiredHealthy))),
	}
	for _, t := range w.tallies {
		*t = tally{tallyKey: t.tallyKey, pods: map[string]int{}, nodes: map[string]int{}}
	}

	sim.openAll(existing)
	for _, r := range w.replicas {
		r.at = nil
		if s, found := all.byName[r.pod.NodeName]; found {
			sim.bind(r, s)
		}
	}
	for _, r := range w.replicas {
		// A Pending pod that seems to fit waits for something unknown, which a new Node may lack too.
		if r.pod.NodeName == "" && sim.choose(r) == nil {
			sim.pending = append(sim.pending, r)
		}
	}

	sim.openAll(added)
	sim.startPools(order)
	sim.schedule()
	return sim
}

func (sim *simulation) openAll(from origin) {
	for _, s := range sim.forecast.sites.all {
		if s.origin == from {
			sim.setState(s, open)
		}
	}
}

func (sim *simulation) startPools(order int) {
	all := sim.forecast.sites
	rank := sim.rank(order)
	for _, i := range sim.random.Perm(len(sim.forecast.Plans)) {
		plan := &sim.forecast.Plans[i]
		run := &poolRun{plan: plan, size: all.finalSize(plan)}
		for _, n := range plan.Nodes {
			run.waiting = append(run.waiting, all.byName[n.Name])
		}
		slices.SortStableFunc(run.waiting, func(a, b *site) int { return cmp.Compare(rank[a.index], rank[b.index]) })

		if plan.Fate == Replaced {
			run.coming = slices.Clone(all.extra[plan])
			for _, s := range run.waiting {
				run.coming = append(run.coming, s.successor)
			}
			run.coming = run.coming[:run.size]
		}
		sim.join(run)
		sim.pools = append(sim.pools, run)
	}
}

// rank gives each site its turn. A site is scarce if pods with little choice run there, or could.
func (sim *simulation) rank(order int) []float64 {
	rank := make([]float64, len(sim.states))
	if order > scarceLast {
		for i := range rank {
			rank[i] = sim.random.Float64()
		}
		return rank
	}

	seen := map[*fit]bool{}
	for _, r := range sim.replicas {
		if !r.guarded || r.at == nil {
			continue
		}
		weight := 1 / float64(1+len(r.fit.usable))
		if order == scarceFirst {
			weight = -weight
		}

		rank[r.at.index] += weight
		if !seen[r.fit] {
			seen[r.fit] = true
			for _, s := range r.fit.usable {
				rank[s.index] += weight
			}
		}
	}
	return rank
}

// run proceeds as far as it can, and returns the pools that wait for the budget.
func (sim *simulation) run() []*poolRun {
	for moved := true; moved; {
		moved = false
		for _, run := range sim.pools {
			sim.cordon(run)
		}
		for _, run := range sim.pools {
			moved = sim.drain(run) || moved
		}
	}
	return slices.DeleteFunc(slices.Clone(sim.pools), func(run *poolRun) bool { return len(run.draining) == 0 })
}

// join and cordon keep to maxSurge and maxUnavailable. A Machine counts until it is drained.
func (sim *simulation) join(run *poolRun) {
	for len(run.coming) > 0 && len(run.waiting)+len(run.draining)+run.joined < run.size+run.plan.Surge {
		sim.setState(run.coming[0], open)
		run.coming = run.coming[1:]
		run.joined++
	}
}

func (sim *simulation) cordon(run *poolRun) {
	for len(run.waiting) > 0 && len(run.waiting)+run.joined > run.size-run.plan.unavailable() {
		sim.setState(run.waiting[0], cordoned)
		run.draining = append(run.draining, run.waiting[0])
		run.waiting = run.waiting[1:]
	}
}

// drain makes one pass over the cordoned Nodes, and reports whether anything happened.
func (sim *simulation) drain(run *poolRun) (moved bool) {
	for _, s := range slices.Clone(run.draining) {
		held := false
		for _, r := range slices.Clone(sim.residents[s.index]) {
			switch {
			case r.guarded && sim.allowed <= 0:
				held = true
			case r.evicted:
				sim.stop(r)
				moved = true
			}
		}

		if !held {
			sim.schedule()
			sim.finish(run, s)
			moved = true
		}
	}
	return sim.schedule() || moved
}

// finish ends the drain of a Node, whatever still runs there.
func (sim *simulation) finish(run *poolRun, s *site) {
	run.draining = slices.DeleteFunc(run.draining, func(other *site) bool { return other == s })
	if run.plan.Fate == Updated {
		sim.setState(s, open)
		run.joined++
		return
	}

	for _, r := range slices.Clone(sim.residents[s.index]) {
		sim.stop(r)
	}
	sim.setState(s, absent)
	sim.join(run)
}

func (sim *simulation) stop(r *replica) {
	s := r.at
	sim.count(r, -1)
	sim.residents[s.index] = slices.DeleteFunc(sim.residents[s.index], func(other *replica) bool { return other == r })
	r.at = nil

	sim.pending = append(sim.pending, r)
	if r.guarded {
		sim.allowed--
	}
}

// schedule starts the pending replicas that fit, and reports whether any did.
func (sim *simulation) schedule() (started bool) {
	var refused *replica
	for _, r := range sim.pending {
		if r.isGoneForGood() || (refused != nil && r.schedulesLike(refused)) {
			continue
		}
		s := sim.choose(r)
		if s == nil {
			refused = r
			continue
		}

		sim.bind(r, s)
		started = true
		if r.guarded {
			sim.allowed++
		}
	}
	sim.pending = slices.DeleteFunc(sim.pending, func(r *replica) bool { return r.at != nil })
	return started
}

func (r *replica) isGoneForGood() bool { return !isReplaced(r.pod) }

// choose scores no Nodes, but takes any that fits.
func (sim *simulation) choose(r *replica) *site {
	usable := r.fit.usable
	f := r.filter()
	start := sim.random.IntN(max(1, len(usable)))
	for i := range usable {
		s := usable[(start+i)%len(usable)]
		if sim.states[s.index] != open {
			continue
		}
		if result, _ := f.grade(s); result == fits {
			return s
		}
	}
	return nil
}

func (sim *simulation) bind(r *replica, s *site) {
	r.at = s
	sim.residents[s.index] = append(sim.residents[s.index], r)
	sim.count(r, 1)
}

func (sim *simulation) count(r *replica, delta int) {
	for _, t := range r.countedBy {
		t.countPod(r.at, sim.states[r.at.index], delta)
	}
}

func (sim *simulation) setState(s *site, state siteState) {
	sim.countSite(s, -1)
	sim.states[s.index] = state
	sim.countSite(s, 1)
}

func (sim *simulation) countSite(s *site, delta int) {
	for _, t := range sim.spreads {
		t.countNode(s, sim.states[s.index], delta)
	}
	for _, r := range sim.residents[s.index] {
		sim.count(r, delta)
	}
}
