package health

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
)

// findOverdue lists the conditions that have differed for too long, the most specific first.
func (r *Report) findOverdue() []Problem {
	var out []Problem
	for _, m := range r.Machines {
		out = append(out, r.overdueOfMachine(m)...)
	}
	for _, o := range r.owners() {
		for _, c := range r.differing(o) {
			if since, late := r.ownerIsLate(o, c); late {
				out = append(out, problemOf(o, c, since))
			}
		}
	}
	return out
}

// differing are the classified conditions of an object that are not healthy. A type that
// both API versions have counts once, in its newer form.
func (r *Report) differing(o *checks.Object) []Condition {
	var out []Condition
	all := r.of(o)
	for i, c := range all {
		if k, ok := classify(c); !ok || !k.differs(c) {
			continue
		}
		repeated := slices.ContainsFunc(all[:i], func(earlier Condition) bool { return earlier.Type == c.Type })
		ignored := o == r.Pool && slices.Contains(r.Ignore, c.Type)
		if !repeated && !ignored {
			out = append(out, c)
		}
	}
	return out
}

func problemOf(o *checks.Object, c Condition, since time.Time) Problem {
	k, _ := classify(c)
	return Problem{Object: o, At: c.Value, Message: Quote(c), Condition: c, role: k.role, since: since}
}

func (r *Report) overdueOfMachine(m *checks.Object) []Problem {
	if deleting(m) {
		return r.overdueOfDeleted(m)
	}
	var out, summaries []Problem
	for _, o := range append([]*checks.Object{m}, r.backing(m)...) {
		for _, c := range r.differing(o) {
			since, late := r.machineIsLate(o, c)
			switch {
			case !late:
			case o == m && (c.Type == "Ready" || c.Type == "Available"):
				summaries = append(summaries, problemOf(o, c, since))
			default:
				out = append(out, problemOf(o, c, since))
			}
		}
	}
	switch {
	case len(out) > 0:
		return out // the summaries only repeat these
	case len(summaries) > 0:
		return summaries[:1]
	}
	phase := m.Get("status", "phase")
	starting := slices.Contains([]string{"Pending", "Provisioning", "Provisioned", "Failed"}, phase.Text())
	if starting && !hasNode(m) && r.older(created(m), slowMachine) && !r.blocks(m) {
		return []Problem{{Object: m, At: phase, Message: "it is in phase " + phase.Text() + " and has no node", role: readiness, since: created(m)}}
	}
	return nil
}

// overdueOfDeleted explains a Machine that does not go away. Until then its conditions may
// say anything.
func (r *Report) overdueOfDeleted(m *checks.Object) []Problem {
	var out []Problem
	if !r.blocks(m) {
		if !r.older(deleted(m), slowMachine) {
			return nil
		}
		at := m.Get("metadata", "deletionTimestamp")
		out = append(out, Problem{Object: m, At: at, Message: "its deletion does not finish" + finalizers(m), role: readiness, since: deleted(m)})
	}
	for _, o := range r.backing(m) {
		for _, c := range r.differing(o) {
			if c.Failed() || failedReason.MatchString(c.Reason) {
				out = append(out, problemOf(o, c, c.Changed))
			}
		}
	}
	return out
}

// machineIsLate judges a condition of a Machine, or of an object behind it.
func (r *Report) machineIsLate(o *checks.Object, c Condition) (since time.Time, late bool) {
	k, _ := classify(c)
	if c.Changed.IsZero() || c.Type == "UpToDate" {
		return since, false // an outdated machine waits for its turn, however long that takes
	}
	since = latest(c.Changed, created(o))
	return since, r.older(since, r.machineLimit(k))
}

// machineLimit leaves time for the drain and reboot of an in-place update.
func (r *Report) machineLimit(k class) time.Duration {
	if r.Strategy == InPlace && r.Work == Rollout {
		return max(k.limit, recovery)
	}
	return k.limit
}

// ownerIsLate judges a condition of the pool or one of its MachineSets. Such a condition
// sums up all machines, so it can differ throughout a healthy rollout: it is late only if
// the machines have not changed either.
func (r *Report) ownerIsLate(o *checks.Object, c Condition) (since time.Time, late bool) {
	k, _ := classify(c)
	since = r.differsSince(o, c)
	limit := k.limit
	switch {
	case since.IsZero():
		return since, false
	case k.role == validity:
		return since, r.older(since, limit)
	case k.role == progress:
		if r.Expect == NoProgress || r.AllMachines {
			return since, false // with all Machines, a stall shows much sooner
		}
	case c.Failed():
		limit = Startup
	case r.Work == Rollout:
		limit = idle
	default:
		limit = max(limit, recovery)
	}
	return since, r.older(since, limit) && r.older(latest(since, r.machineActivity()), limit)
}

// differsSince is when an owner's condition began to matter. It is zero when that is not
// recorded, and for a pool that is not ready because it is meant to have no machines.
func (r *Report) differsSince(o *checks.Object, c Condition) time.Time {
	k, _ := classify(c)
	idleByDesign := r.Empty && k.role == readiness && !c.Failed()
	if c.Changed.IsZero() || idleByDesign {
		return time.Time{}
	}
	since := latest(c.Changed, created(o))
	// These stay False from the time a NodePool is scaled to zero until it has a node again.
	if nodes, _ := o.Get("status", "replicas").Int(); nodes == 0 && (c.Type == "AllMachinesReady" || c.Type == "AllNodesHealthy") {
		if ready := r.condition(o, "Ready"); ready.False() {
			since = latest(since, ready.Changed)
		}
	}
	return since
}

// older reports whether a recorded time is at least so long ago.
func (r *Report) older(t time.Time, limit time.Duration) bool {
	return !t.IsZero() && r.Now.Sub(t) >= limit
}

// ago words the time since something happened.
func (r *Report) ago(t time.Time) string {
	return duration.HumanDuration(r.Now.Sub(t)) + " (since " + t.UTC().Format(time.RFC3339) + ")"
}

// causesOutside are the failures of other objects that commonly explain a pool's problem:
// those of its Cluster, and a MachineHealthCheck that has stopped repairing.
func (r *Report) causesOutside() []Problem {
	var out []Problem
	for _, typ := range []string{"InfrastructureReady", "ControlPlaneInitialized", "RemoteConnectionProbe"} {
		if c := r.condition(r.Cluster, typ); c.False() && r.lasting(c) {
			out = append(out, problemOf(r.Cluster, c, c.Changed))
		}
	}
	if len(r.Machines) == 0 {
		return out
	}
	m := r.Machines[0]
	for _, check := range r.Snapshot.List(checks.GroupKind{Group: m.Group(), Kind: "MachineHealthCheck"}, m.Namespace) {
		if check.Find("spec", "clusterName").Text() != m.Find("spec", "clusterName").Text() {
			continue
		}
		selector, err := readSelector(check.Get("spec", "selector"))
		if c := r.condition(check, "RemediationAllowed"); c.False() && err == nil && selector.Matches(labelsOf(m)) {
			out = append(out, problemOf(check, c, c.Changed))
		}
	}
	return out
}
