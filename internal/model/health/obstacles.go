package health

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
)

// Reasons of the blockers that callers find, and of those that only time reveals.
const (
	// ByOperator stops the reconcile of an edit.
	ByOperator = "operator"
	// ByCluster is something that the pool needs from its cluster.
	ByCluster = "cluster"
	// ByPayload keeps new machines from booting.
	ByPayload  = "payload"
	ByIgnition = "ignition"
	byTime     = "time"
)

// causeOrder lists the reasons as a machine meets them. A later step is blamed only if the
// earlier ones are done.
var causeOrder = []string{
	ByPause, ByOperator, ByCluster, ByTopology, BySelector, ByUpdate, ByQuota, ByBootstrap, ByInfrastructure,
	ByPayload, ByDrain, ByHook, ByIgnition, ByNode, ByPreflight, ByRemediation, byTime,
}

// Failure makes a blocker for Facts. The condition needs no type.
func Failure(o *checks.Object, c Condition, reason, remedy string) Blocker {
	b := newBlocker(o, c, reason)
	b.Remedy = remedy
	return b
}

// Hold is a reason for which a pool waits by design.
type Hold struct {
	Object    *checks.Object
	Condition Condition
	// Others are the pools that go first.
	Others []*checks.Object
	// Until completes "waiting for", and Advice says how to end the wait.
	Until, Advice string
}

// planeFirst is the preflight check with which workers wait for their control plane.
var planeFirst = regexp.MustCompile(`is (upgrading|provisioning)|pending version upgrade`)

// holdsAmongBlockers finds the blockers that are waits by design.
func (r *Report) holdsAmongBlockers() []Hold {
	var out []Hold
	for _, b := range r.Blockers {
		switch {
		case !r.byDesign(b):
		case b.Reason == ByPause:
			c := b.Condition
			c.Reason = cmp.Or(c.Reason, "Paused")
			out = append(out, Hold{Object: b.Object, Condition: c, Until: "the pause of " + b.Subject() + " to end", Advice: r.advice(b)})
		default:
			out = append(out, Hold{
				Object: b.Object, Condition: b.Condition, Others: present(r.plane()),
				Until: "the control plane", Advice: "the pool continues when the control plane is stable",
			})
		}
	}
	return out
}

func (r *Report) byDesign(b Blocker) bool {
	switch {
	case b.Reason == ByPause:
		return !deleting(b.Object)
	case b.Reason != ByPreflight || !planeFirst.MatchString(b.Message):
		return false
	}
	last := b.since
	if plane := r.plane(); plane != nil {
		last = latest(last, r.Activity(plane))
	}
	return !last.IsZero() && r.Now.Sub(last) < recovery
}

// plane is the control plane of the pool's Cluster, nil when the input lacks it.
func (r *Report) plane() *checks.Object {
	if r.Cluster == nil {
		return nil
	}
	return r.follow(r.Cluster, r.Cluster.Find("spec", "controlPlaneRef"))
}

// settled is false for a wait that is part of every rollout and has only just begun.
func (r *Report) settled(b Blocker) bool {
	routine := slices.Contains([]string{ByDrain, ByHook, ByRemediation, ByPreflight}, b.Reason)
	return !routine || b.since.IsZero() || r.Now.Sub(b.since) >= grace
}

// findObstacles lists what keeps the pool from advancing, the likeliest cause first.
func (r *Report) findObstacles() []Blocker {
	var out []Blocker
	switch {
	case r.Deleting():
		out = r.obstaclesToDeletion()
	case r.clusterPaused():
		return nil // no controller updates the conditions
	default:
		out = lists.Filter(r.Blockers, func(b Blocker) bool { return !r.byDesign(b) && r.settled(b) })
		out = append(out, r.facts.Failures...)
		if len(out) == 0 {
			out = r.providerFailures()
		}
		if len(out) == 0 && len(r.holds) == 0 {
			out = r.standstill()
		}
	}
	slices.SortStableFunc(out, func(a, b Blocker) int {
		return cmp.Or(
			cmp.Compare(slices.Index(causeOrder, a.Reason), slices.Index(causeOrder, b.Reason)),
			cmp.Compare(weight(b.Condition), weight(a.Condition)),
		)
	})
	return out
}

func (r *Report) clusterPaused() bool {
	return r.Cluster != nil && r.Cluster.Find("spec", "paused").Text() == "true"
}

// sampled is how many machines of a pool are followed down to their provider's objects.
const sampled = 3

// providerFailures finds errors that a provider's object reports, but its Machine does not yet.
func (r *Report) providerFailures() []Blocker {
	starting := lists.Filter(r.Machines, func(m *checks.Object) bool { return r.Current[m] && isStarting(m) && !deleting(m) })
	slices.SortStableFunc(starting, func(a, b *checks.Object) int { return created(a).Compare(created(b)) })
	var out []Blocker
	for _, m := range starting[:min(len(starting), sampled)] {
		for _, l := range r.below(m, 0) {
			if l.isError && r.older(l.since, grace) {
				out = append(out, newBlocker(m, Condition{Message: "it has no node", Changed: l.since}, ByInfrastructure))
				break
			}
		}
	}
	return out
}

// standstill finds the signs that nothing has advanced within the limits.
func (r *Report) standstill() []Blocker {
	var problems []Problem
	for _, p := range r.Overdue {
		if r.holdsWork(p) {
			problems = append(problems, p)
		}
	}
	for _, p := range r.running() {
		// Cluster API says this in the pool's own status, once a Machine has been deleting for 15 minutes.
		if len(r.Machines) == 0 && strings.Contains(p.Condition.Message, "in deletion since more than") {
			problems = slices.Insert(problems, 0, p)
		}
	}
	if unseen, ok := r.unseenEdit(); ok && r.Stuck.Ailment == Stall {
		c := Condition{Reason: unseen.Reason, Message: unseen.Message, Changed: earliest(unseen.since, r.Stuck.since)}
		return []Blocker{Failure(unseen.Object, c, ByOperator, "check that its controller is running, and read its logs")}
	}
	if r.facts.NextStep != "" && r.Stuck.Ailment == Stall && len(problems) == 0 {
		c := Condition{Reason: "NoProgress", Message: "for " + r.age(r.Stuck.since) + ", " + r.facts.NextStep, Changed: r.Stuck.since}
		return []Blocker{newBlocker(r.Pool, c, byTime)}
	}
	if r.Stuck.Ailment != 0 {
		problems = append(problems, r.Stuck.Evidence...)
		problems = append(problems, r.Stuck.Problem)
	}
	return lists.Map(problems, func(p Problem) Blocker { return Blocker{Problem: p, Reason: byTime} })
}

// holdsWork is false for an outdated machine, which is replaced anyway, and for a setting
// that is wrong but stops nothing.
func (r *Report) holdsWork(p Problem) bool {
	switch {
	case p.role == validity:
		return p.Condition.Type == "ValidGeneratedPayload" || p.Condition.Type == "CertificatesAvailable"
	case slices.Contains(r.owners(), p.Object):
		return true
	}
	for _, m := range r.Machines {
		if m == p.Object || slices.Contains(r.backing(m), p.Object) {
			return r.Current[m] || deleting(m)
		}
	}
	return false
}

// obstaclesToDeletion are a pause, the machines that do not go, or else the finalizers that remain.
func (r *Report) obstaclesToDeletion() []Blocker {
	pauses := r.pausesOfDeletion()
	if len(pauses) > 0 && r.older(r.deletionStart(), grace) {
		return pauses
	}
	out := lists.Filter(r.Blockers, func(b Blocker) bool { return deleting(b.Object) && r.settled(b) })
	if len(out) > 0 || r.Stuck.Ailment != StuckDeletion {
		return out
	}
	var sets []*checks.Object
	for _, set := range r.Sets {
		sets = append(sets, set.Object)
	}
	for _, level := range [][]*checks.Object{r.Machines, sets, present(r.Infrastructure), present(r.Workload), present(r.Pool), present(r.Parent)} {
		for _, o := range lists.Filter(level, deleting) {
			out = append(out, newBlocker(o, r.deletionCondition(o), byTime))
		}
		if len(out) > 0 {
			break
		}
	}
	return append(out, lists.Filter(r.facts.Failures, func(b Blocker) bool { return b.Reason == ByOperator })...)
}

func (r *Report) deletionStart() time.Time {
	return earliest(lists.Map(present(r.Pool, r.Parent), deleted)...)
}

func (r *Report) pausesOfDeletion() []Blocker {
	var out []Blocker
	if r.clusterPaused() {
		c := Condition{Reason: "Paused", Message: "it is paused (spec.paused), so none of its machines is deleted", Changed: r.deletionStart()}
		out = append(out, Failure(r.Cluster, c, ByPause, "set spec.paused of Cluster "+r.Cluster.Name+" to false; the deletion then continues"))
	}
	for _, o := range slices.Concat(present(r.Cluster), r.owners(), r.Machines) {
		if _, paused := o.Annotation(PausedAnnotation); paused {
			c := Condition{Reason: "Paused", Message: "it is paused (annotation " + PausedAnnotation + "), which holds the deletion", Changed: r.deletionStart()}
			out = append(out, newBlocker(o, c, ByPause))
		}
	}
	return out
}

// deletionCondition says what keeps a deleted object, in its controller's words where it has any.
func (r *Report) deletionCondition(o *checks.Object) Condition {
	out := Condition{Reason: "DeletionPending", Message: "it has been deleting for " + r.age(deleted(o)) + finalizers(o), Changed: deleted(o)}
	for _, c := range r.of(o) {
		if explainsDeletion(c) && c.Message != "" || c.Type == "CloudResourcesDestroyed" && c.False() {
			out.Reason = cmp.Or(c.Reason, out.Reason)
			out.Message += ": " + c.Summary()
			break
		}
	}
	return out
}
