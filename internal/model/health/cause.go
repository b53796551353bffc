package health

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
)

// Reasons of a cause that reports treat specially.
const (
	// SpecChanged is a rollout that the pool's edits explain.
	SpecChanged = "SpecChanged"
	// Manifest is a pool that no API server has stored.
	Manifest = "Manifest"
)

// maxAlso is how many failures beside the cause are named.
const maxAlso = 2

// explain finds the cause of the health, since when it holds, and what to do.
func (r *Report) explain() {
	a := &r.Assessment
	switch a.Health {
	case Stuck, Degraded:
		r.explainFailure()
	case Suspended:
		r.explainHold()
	case Progressing:
		r.explainProgress()
	case Deleting:
		a.Since = r.deletionStart()
	case Unknown:
		r.explainUnknown()
	case Healthy:
		a.Since = r.healthySince()
	}
	a.Chain = withoutRepeats(a.Chain)
	if a.Health != Healthy && a.Health != Unknown {
		r.wantContext()
	}
}

// wantContext asks for the objects that can hold a pool although none of its own names them.
func (r *Report) wantContext() {
	if r.Workload == nil {
		return
	}
	group, namespace := "cluster.x-k8s.io", r.Workload.Namespace
	if r.Cluster == nil {
		r.want(checks.Reference{GroupKind: checks.GroupKind{Group: group, Kind: "Cluster"}, Namespace: namespace})
	}
	if r.Assessment.Health == Stuck || r.Assessment.Health == Degraded {
		r.want(checks.Reference{GroupKind: checks.GroupKind{Group: group, Kind: "MachineHealthCheck"}, Namespace: namespace})
	}
}

func (r *Report) explainFailure() {
	a := &r.Assessment
	blockers := r.obstacles
	if len(blockers) == 0 {
		blockers = lists.Map(r.failures(), func(p Problem) Blocker { return Blocker{Problem: p, Reason: byTime} })
		slices.SortStableFunc(blockers, func(a, b Blocker) int { return cmp.Compare(weight(b.Condition), weight(a.Condition)) })
	}
	groups := lists.Groups(blockers, func(b Blocker) [4]string {
		return [4]string{b.Object.Kind, b.Reason, b.Condition.Type, b.Condition.Reason}
	})
	first := blockers[0]
	a.Since = earliest(lists.Map(groups[0], func(b Blocker) time.Time { return b.since })...)
	a.Chain = r.traceGroup(groups[0])
	a.Advice = []string{r.advice(first)}
	if cause := a.Chain[0]; cause.Object != first.Object && !first.final && first.Reason != ByQuota && !deleting(cause.Object) {
		a.Advice = []string{"start with " + cause.Object.Kind + " " + cause.Object.Name + " and the logs of its controller; the pool continues once that is repaired"}
	}
	if first.Reason == ByNode && r.awaitsProviderID(first.Object) {
		a.Advice = append(a.Advice, providerIDAdvice)
	}
	if r.Deleting() {
		a.Since = r.deletionStart()
	} else {
		r.lookAround(first)
		r.lookUp(first)
	}
	for _, group := range groups[1:] {
		// What only time reveals is mostly the same failure, seen from another object.
		if group[0].Reason != byTime || group[0].role == validity || deleting(group[0].Object) {
			a.Also = append(a.Also, r.traceGroup(group)[0])
		}
	}
	a.Also = append(a.Also, r.ownFailures(blockers)...)
	if r.Stuck.Ailment == RemediationLoop && first.Message != r.Stuck.Message {
		a.Also = append(a.Also, r.Stuck.link())
	}
	for _, p := range r.causesOutside() {
		if p.Object.Kind == "MachineHealthCheck" {
			a.Also = append(a.Also, p.link())
		}
	}
	var also []Link
	for _, l := range a.Also {
		if !slices.ContainsFunc(a.Chain, l.repeats) && !slices.ContainsFunc(also, l.repeats) {
			also = append(also, l)
		}
	}
	slices.SortStableFunc(also, func(x, y Link) int { return cmp.Compare(y.weight, x.weight) })
	a.Also = also[:min(len(also), maxAlso)]
}

// ownFailures are the overdue conditions of the pool that give a reason which no blocker has.
func (r *Report) ownFailures(blockers []Blocker) []Link {
	var out []Link
	for _, p := range r.Overdue {
		c := p.Condition
		if p.Object != r.Pool || weight(c) < reasonWeight {
			continue
		}
		mirrors := func(b Blocker) bool {
			named := b.Object != r.Pool && strings.Contains(c.Message, b.Object.Name)
			sameReason := b.Condition.Reason != "" && strings.HasPrefix(c.Reason, b.Condition.Reason)
			return named || sameReason
		}
		if !slices.ContainsFunc(blockers, mirrors) {
			out = append(out, p.link())
		}
	}
	return out
}

// traceGroup follows blockers that look alike, and keeps the chain that says most.
func (r *Report) traceGroup(group []Blocker) []Link {
	var best []Link
	for _, b := range group[:min(len(group), sampled)] {
		b.Condition.Message = b.words()
		chain := []Link{r.withWarning(b.link())}
		if b.Reason != ByDrain && b.Reason != ByHook && b.Reason != ByPause {
			chain = r.trace(b.Problem)
		}
		chain[len(chain)-1].Alike = len(lists.Set(lists.Map(group, Blocker.Subject))) - 1
		chain = trimmed(chain)
		if best == nil || chain[0].weight > best[0].weight {
			best = chain
		}
	}
	return best
}

// lookAround finds words for a standstill that no condition explains: a Warning Event of the
// pool or a MachineSet, or a node that failed its update.
func (r *Report) lookAround(first Blocker) {
	a := &r.Assessment
	if first.Reason != byTime || a.Chain[0].weight >= reasonWeight {
		return
	}
	for _, o := range r.owners() {
		if event, ok := r.warning(o, r.Now.Add(-eventLifetime)); ok {
			a.Chain = slices.Insert(a.Chain, 0, event)
			return
		}
	}
	for _, node := range present(lists.Map(r.Machines, r.nodeOf)...) {
		if l, failing := nodeFailure(node); failing {
			a.Chain = slices.Insert(a.Chain, 0, l)
			a.Advice = []string{"start with Node " + node.Name + "; the pool continues once that is repaired"}
			return
		}
	}
}

// lookUp makes a failure of the cluster the cause, unless the pool has one of its own.
func (r *Report) lookUp(first Blocker) {
	a := &r.Assessment
	chain := r.above()
	waits := a.Chain[0].weight < reasonWeight || slices.Contains([]string{ByCluster, ByIgnition, ByPreflight}, first.Reason)
	if len(chain) == 0 && waits {
		if down, ok := r.controllerDown(); ok {
			chain = []Link{down}
		}
	}
	switch {
	case len(chain) == 0:
	case waits:
		chain = append(chain, a.Chain[0])
		a.Chain = chain
		a.Advice = []string{"repair " + chain[0].Object.Kind + " " + chain[0].Object.Name + " first; the pool then continues by itself"}
	default:
		a.Also = append(a.Also, chain[0])
	}
}

func (r *Report) explainHold() {
	a := &r.Assessment
	hold := r.holds[0]
	a.Since = hold.Condition.Changed
	a.Chain = []Link{linkOf(hold.Object, hold.Condition)}
	for _, h := range r.holds {
		a.Advice = append(a.Advice, h.Advice)
	}
	a.Advice = lists.Distinct(a.Advice)
	for _, other := range hold.Others {
		chain := r.below(other, 0)
		if len(chain) > 0 && (chain[0].isError || r.older(chain[0].since, Startup)) {
			a.Chain = append(chain, a.Chain...)
			a.Advice = slices.Insert(a.Advice, 0, "repair "+other.Kind+" "+other.Name+", which this pool waits for")
			return
		}
	}
}

func (r *Report) explainProgress() {
	a := &r.Assessment
	a.Since = r.workStart()
	edits := Link{Object: r.Pool, Reason: SpecChanged, Message: strings.Join(r.facts.Edits, "; ")}
	if len(r.facts.Edits) > 0 {
		a.Chain = []Link{edits}
	}
	if unseen, ok := r.unseenEdit(); ok && len(a.Chain) == 0 {
		a.Chain = []Link{unseen}
		a.Since = earliest(a.Since, unseen.since)
	}
	rolls := r.facts.Rolls || r.Work == Rollout
	if !rolls || r.facts.Attributed {
		return
	}
	if upgrade, ok := r.controllerUpgrade(a.Since); ok {
		a.Chain = slices.Insert(a.Chain, 0, upgrade)
	}
}

// workStart is when the pending work began.
func (r *Report) workStart() time.Time {
	if at := earliest(lists.Map(r.running(), func(p Problem) time.Time { return p.since })...); !at.IsZero() {
		return at
	}
	var times []time.Time
	for _, m := range r.Machines {
		switch {
		case deleting(m):
			times = append(times, deleted(m))
		case isStarting(m), r.Work == Rollout && r.Current[m]:
			times = append(times, created(m))
		}
	}
	if c := r.readiness(); c.False() {
		times = append(times, c.Changed)
	}
	return earliest(times...)
}

func (r *Report) explainUnknown() {
	a := &r.Assessment
	l := Link{Object: r.Pool, Reason: "NoStatus"}
	switch {
	case r.reported():
		l.Reason, l.Message = "StatusIncomplete", "its status does not say how many machines are available"
		a.Advice = []string{"add the pool's Machines to the input, or run explain against the cluster"}
	case created(r.Pool).IsZero() && !r.Pool.Find("metadata", "resourceVersion").Exists():
		l.Reason, l.Message = Manifest, "it is a manifest, without a status"
	case created(r.Pool).IsZero():
		l.Message = "no controller has written a status"
	default:
		l.Message = "no controller has written a status since it was created " + r.age(created(r.Pool)) + " ago"
		a.Since = created(r.Pool)
		a.Advice = []string{"check that its controller is running, and read its logs"}
	}
	a.Chain = []Link{l}
	if len(r.holds) > 0 {
		a.Also = []Link{linkOf(r.holds[0].Object, r.holds[0].Condition)}
	}
}

// healthySince is the last transition of a condition that says whether machines are ready or rolling.
func (r *Report) healthySince() time.Time {
	var at time.Time
	for _, c := range r.of(r.Pool) {
		if k := classes[c.Type]; k.role == readiness || k.role == progress {
			at = latest(at, c.Changed)
		}
	}
	return at
}

// repeats reports whether a link says nothing that another does not.
func (l Link) repeats(other Link) bool {
	if l.Message != "" && other.Message != "" {
		return strings.Contains(l.Message, other.Message) || strings.Contains(other.Message, l.Message)
	}
	return l.Message == "" && l.Reason == other.Reason
}

// withoutRepeats drops the links between the cause and the pool that only mirror the cause,
// and the mirrored words of the last one.
func withoutRepeats(chain []Link) []Link {
	var out []Link
	for i, l := range chain {
		switch {
		case !slices.ContainsFunc(out, l.repeats):
			out = append(out, l)
		case i == len(chain)-1:
			l.Reason, l.Message = "", ""
			if l.Type != "" {
				out = append(out, l)
			}
		}
	}
	return out
}
