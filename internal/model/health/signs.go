package health

import (
	"fmt"
	"regexp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
)

// reported tells whether a controller has said anything about the pool.
func (r *Report) reported() bool {
	if r.Deleting() {
		return true
	}
	return slices.ContainsFunc(r.owners(), HasStatus) || slices.ContainsFunc(r.Machines, HasStatus)
}

// HasStatus is false for the empty values that a generator such as `hypershift create --render` writes.
func HasStatus(o *checks.Object) bool {
	for _, field := range o.Find("status").Fields() {
		switch {
		case len(field.Items()) > 0:
			return true
		case field.IsMap() && len(field.Find("conditions").Items()) > 0:
			return true
		case field.IsScalar() && !slices.Contains([]string{"", "0", "false"}, field.Text()):
			return true
		}
	}
	return false
}

// pending reports whether machines have to be created, replaced or removed. A machine that
// has joined and is down now is no such work.
func (r *Report) pending() bool {
	c := r.facts.Counts
	_, unseen := r.unseenEdit()
	switch {
	case r.Deleting(), unseen, r.facts.Rolls, r.Work == Rollout:
		return true
	case c.Desired != nil && c.Total != nil && *c.Desired != *c.Total:
		return true
	case slices.ContainsFunc(r.Machines, deleting), len(r.running()) > 0:
		return true
	case slices.ContainsFunc(r.obstacles, Blocker.provesWork):
		return true
	}
	return r.provisioning()
}

// provesWork is true for a blocker that exists only because something has to change.
func (b Blocker) provesWork() bool {
	switch b.Reason {
	case ByOperator, BySelector, ByUpdate:
		return true
	case ByInfrastructure, ByQuota:
		// A provider cannot apply a change to its scaling group. A terminal failure stays in
		// the status after the work is done.
		return b.decisive && !b.final && !isMachine(b.Object)
	}
	return false
}

// running are the conditions with which the pool says that work is running. Resized is
// also False while a node is down.
func (r *Report) running() []Problem {
	return lists.Filter(r.inProgress(), func(p Problem) bool { return p.Condition.Type != "Resized" })
}

var (
	// awaitsNode is in the summaries of machines that have not joined yet.
	awaitsNode = regexp.MustCompile(`WaitingFor(NodeRef|Infra|Bootstrap|DataSecret)|NodeProvisioning|[Ww]aiting for .*(providerID|[Nn]ode)|InfrastructureReady|BootstrapConfigReady`)
	// lostNode is in those of machines that had a node.
	lostNode = regexp.MustCompile(`NodeConditionsFailed|NodeNotFound|Node condition|Node\.\w+:|Kubelet stopped|has been deleted`)
)

// provisioning reports whether a machine that the pool lacks has never had a node.
func (r *Report) provisioning() bool {
	if r.availability() == available {
		return false
	}
	if slices.ContainsFunc(r.Machines, isStarting) {
		return true
	}
	if r.AllMachines || r.availability() == notReported {
		return false
	}
	lost := false
	for _, o := range r.owners() {
		for _, c := range r.differing(o) {
			text := c.Reason + " " + c.Message
			if awaitsNode.MatchString(text) && !lostNode.MatchString(text) {
				return true
			}
			lost = lost || lostNode.MatchString(text)
		}
	}
	// Without a total, the machines that are not available may not exist yet.
	mayNotExist := r.facts.Counts.Total == nil && !r.facts.Machineless
	return !lost && (mayNotExist || r.neverAvailable())
}

func isStarting(m *checks.Object) bool {
	return !hasNode(m) && m.Find("status", "phase").Text() != "Running"
}

// neverAvailable reports whether the pool has been unavailable since its creation.
func (r *Report) neverAvailable() bool {
	c := r.readiness()
	return c.False() && !c.Changed.IsZero() && c.Changed.Sub(created(r.Pool)) < Startup
}

// readiness is the condition that sums the pool up, zero when it has none.
func (r *Report) readiness() Condition {
	for _, o := range present(r.Pool, r.Workload) {
		for _, typ := range []string{"Available", "Ready"} {
			if c := r.condition(o, typ); c.Type != "" {
				return c
			}
		}
	}
	return Condition{}
}

func (r *Report) availability() availability {
	c, ready := r.facts.Counts, r.readiness()
	flag, flagged := r.Pool.Find("status", "ready").Bool()
	switch {
	case !r.facts.Machineless && c.Desired != nil && c.Available != nil:
		return availableIf(*c.Available >= *c.Desired)
	case r.Empty:
		return available
	case ready.Type != "":
		return availableIf(ready.True())
	case flagged:
		return availableIf(flag)
	case r.facts.Converged:
		return available
	}
	return notReported
}

func availableIf(ok bool) availability {
	if ok {
		return available
	}
	return unavailable
}

// unseenEdit finds an edit that a controller has not observed.
func (r *Report) unseenEdit() (Link, bool) {
	objects := present(r.Pool, r.Workload)
	if r.Parent != nil && r.Parent.Kind == "HostedCluster" {
		objects = append(objects, r.Parent)
	}
	for _, o := range objects {
		generation, _ := o.Find("metadata", "generation").Int()
		if seen := r.observedGeneration(o); seen > 0 && seen < generation {
			message := fmt.Sprintf("its controller has not seen the latest edit: the spec is at generation %d, the status at %d", generation, seen)
			return Link{Object: o, Reason: "EditNotObserved", Message: message, since: SpecEdited(o)}, true
		}
	}
	// A reconcile that changes nothing leaves no trace, so an older edit has been seen.
	if at := r.facts.InputEdited; !at.IsZero() && r.Now.Sub(at) < grace {
		return Link{Object: r.Pool, Reason: "EditNotObserved", Message: "its configuration was edited after the last recorded reconcile", since: at}, true
	}
	return Link{}, false
}

// observedGeneration is 0 when the status does not say.
func (r *Report) observedGeneration(o *checks.Object) int {
	if seen, ok := o.Find("status", "observedGeneration").Int(); ok {
		return seen
	}
	seen := 0
	for _, c := range r.of(o) {
		seen = max(seen, c.ObservedGeneration)
	}
	return seen
}

// failures are the problems that make a pool without pending work Degraded.
func (r *Report) failures() []Problem {
	var out []Problem
	for _, b := range r.Latent {
		if b.Reason != ByPause && r.settled(b) {
			out = append(out, b.Problem)
		}
	}
	for _, p := range r.Overdue {
		if p.role != progress {
			out = append(out, p)
		}
	}
	return out
}

// earliest is the first recorded time, zero when there is none.
func earliest(times ...time.Time) time.Time {
	var at time.Time
	for _, t := range times {
		if !t.IsZero() && (at.IsZero() || t.Before(at)) {
			at = t
		}
	}
	return at
}
