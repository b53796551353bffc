package health

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
)

// Expectation says whether the timestamps of a pool can show a stall. Old timestamps alone
// cannot: the pool may have been at rest until an edit a moment ago.
type Expectation int

// The expectations.
const (
	// NoProgress is expected of a pool that is at rest, or waits on purpose.
	NoProgress Expectation = iota
	// Unseen work may have been requested after the status was written.
	Unseen
	// Undated work counts as old only if a condition says so.
	Undated
	// Dated work began no later than the pool's last activity.
	Dated
)

// Ailment is the way in which a pool is stuck.
type Ailment int

// The ailments. The zero value is none.
const (
	StuckDeletion Ailment = iota + 1
	RemediationLoop
	Stall
)

// Diagnosis says how a pool is stuck.
type Diagnosis struct {
	Ailment Ailment
	Problem
	// Evidence are the conditions that support it.
	Evidence []Problem
}

// Diagnose looks for the problems that only time reveals. The triggers are the times at
// which work was requested outside the pool's own objects.
func (r *Report) Diagnose(triggers ...time.Time) {
	r.Overdue = r.findOverdue()
	switch {
	case r.Deleting():
		r.Stuck = r.stuckDeletion()
	case r.Expect == NoProgress, r.Expect == Unseen, len(r.Blockers) > 0:
	default:
		if r.Stuck = r.remediationLoop(); r.Stuck.Ailment == 0 {
			r.Stuck = r.stall(triggers)
		}
	}
}

// Deleting reports whether the pool or its parent is being deleted.
func (r *Report) Deleting() bool { return slices.ContainsFunc(present(r.Pool, r.Parent), deleting) }

func (r *Report) stuckDeletion() Diagnosis {
	o, subject, limit := r.Pool, "the pool", recovery
	if !deleting(o) {
		// A cluster deletes its parts one after the other.
		o, subject, limit = r.Parent, r.Parent.Kind+" "+r.Parent.Name, slowMachine
	}
	var evidence []Problem
	for _, b := range r.Blockers {
		if deleting(b.Object) || b.Reason == ByPause {
			evidence = append(evidence, b.Problem)
		}
	}
	last := deleted(o)
	for _, m := range r.Machines {
		last = latest(last, deleted(m))
	}
	blocked := len(evidence) > 0 && r.older(deleted(o), Startup)
	if !blocked && !r.older(last, limit) {
		return Diagnosis{}
	}
	for _, owner := range present(append(r.owners(), r.Parent, r.Cluster)...) {
		for _, c := range r.of(owner) {
			if explainsDeletion(c) {
				evidence = append(evidence, problemOf(owner, c, c.Changed))
			}
		}
	}
	message := subject + " has been deleting for " + r.ago(deleted(o)) + finalizers(o)
	if r.Paused {
		message += ", and the pool is paused"
	}
	return Diagnosis{StuckDeletion, Problem{Object: o, At: o.Get("metadata", "deletionTimestamp"), Message: message}, evidence}
}

// explainsDeletion picks the conditions in which an owner says what its deletion waits for.
func explainsDeletion(c Condition) bool {
	if c.Type == "Deleting" || c.Type == "Paused" {
		return c.True()
	}
	return c.False() && strings.HasPrefix(c.Reason, "Delet") && c.Message != ""
}

// finalizers continues a sentence with what keeps a deleted object in the API.
func finalizers(o *checks.Object) string {
	names := lists.Map(o.Get("metadata", "finalizers").Items(), checks.Value.Text)
	if len(names) == 0 {
		return ""
	}
	return ", held by finalizer " + strings.Join(names, ", ")
}

// remediationLoop finds a pool that keeps replacing a machine that does not join. Every
// replacement looks like a normal boot, but it was created long after the pool began to
// wait for a node.
func (r *Report) remediationLoop() Diagnosis {
	var pending *checks.Object
	var joined time.Time
	for _, m := range r.Machines {
		if hasNode(m) {
			if r.Current[m] {
				joined = latest(joined, created(m))
			}
		} else if pending == nil || created(m).Before(created(pending)) {
			pending = m
		}
	}
	if pending == nil || !r.AllMachines {
		return Diagnosis{}
	}
	at := Problem{Object: pending, At: pending.Get("metadata", "creationTimestamp"), Condition: Condition{Reason: "RemediationLoop"}}
	if n := remediationRetries(pending); n >= 2 {
		at.Message = fmt.Sprintf("%s has no node yet, and is retry %d of a remediation: its predecessors failed their health checks too", at.Subject(), n)
		return Diagnosis{RemediationLoop, at, r.failing()}
	}
	since, limit := r.waitingSince(joined.IsZero()), slowMachine
	if since.IsZero() {
		return Diagnosis{}
	}
	if !joined.IsZero() {
		limit = idle // the gap between two machines of a rollout includes a drain
	}
	since = latest(since, joined, r.resumed())
	if created(pending).Sub(since) < limit {
		return Diagnosis{}
	}
	at.since = since
	at.Message = fmt.Sprintf("the pool has waited for a new node for %s, but %s is only %s old: machines that do not join are probably replaced again and again",
		r.ago(since), at.Subject(), duration.HumanDuration(r.Now.Sub(created(pending))))
	return Diagnosis{RemediationLoop, at, r.failing()}
}

// remediationRetries reads the count that control planes keep on a replacement.
func remediationRetries(m *checks.Object) int {
	text, _ := m.Annotation("controlplane.cluster.x-k8s.io/remediation-for")
	var data struct {
		RetryCount int `json:"retryCount"`
	}
	if json.Unmarshal([]byte(text), &data) != nil {
		return 0
	}
	return data.RetryCount
}

// waitingSince is the earliest recorded time at which the pool lacked a node, zero when
// there is none. Until its first machine joins, a rollout has lacked one from its start.
func (r *Report) waitingSince(noneJoined bool) time.Time {
	fromStart := noneJoined && r.Work == Rollout && r.Strategy == Replace
	var times []time.Time
	for _, o := range r.owners() {
		for _, c := range r.differing(o) {
			k, _ := classify(c)
			lacksNode := k.role == readiness || c.Type == "Resized"
			started := k.role == progress && fromStart
			if lacksNode || started {
				times = append(times, r.differsSince(o, c))
			}
		}
	}
	if fromStart && len(r.Sets) > 1 {
		// A rollback reuses an older MachineSet, whose age says nothing.
		newest := slices.MaxFunc(r.Sets, func(a, b Set) int { return created(a.Object).Compare(created(b.Object)) }).Object
		if _, reused := newest.Annotation("machinedeployment.clusters.x-k8s.io/revision-history"); r.Current[newest] && !reused {
			times = append(times, created(newest))
		}
	}
	times = slices.DeleteFunc(times, time.Time.IsZero)
	if len(times) == 0 {
		return time.Time{}
	}
	return slices.MinFunc(times, time.Time.Compare)
}

// resumed is when something last changed that explains a late machine: an edit, the end of
// a pause or of a failed check, or a new MachineSet.
func (r *Report) resumed() time.Time {
	var at time.Time
	for _, o := range r.owners() {
		at = latest(at, created(o), SpecEdited(o))
		for _, c := range r.of(o) {
			if k := classes[c.Type]; k.role == setting || k.role == validity || c.Type == "MachinesCreated" {
				at = latest(at, c.Changed)
			}
		}
	}
	return at
}

func (r *Report) stall(triggers []time.Time) Diagnosis {
	failing := r.failing()
	last, limit := latest(append(triggers, r.ownerActivity(), r.machineActivity())...), idle
	if len(failing) > 0 {
		limit = slowMachine
	}
	dated := r.Expect == Dated || len(failing) > 0 || r.progressIsDated()
	if !dated || !r.older(last, limit) {
		return Diagnosis{}
	}
	message := "no progress is visible for " + r.ago(last)
	if len(failing) == 0 {
		message += ", and no known blocker explains it"
	}
	return Diagnosis{Stall, Problem{Object: r.Pool, At: r.Pool.Get("status"), Message: message, Condition: Condition{Reason: "NoProgress"}, since: last}, append(failing, r.inProgress()...)}
}

// machineSummaries change whenever a machine comes, goes or reboots.
var machineSummaries = []string{"MachinesReady", "AllMachinesReady", "AllNodesHealthy"}

// progressIsDated reports whether a condition says when the work began, and the input
// would show any progress since.
func (r *Report) progressIsDated() bool {
	visible := r.AllMachines && len(r.Machines) > 0
	for _, o := range r.owners() {
		for _, typ := range machineSummaries {
			visible = visible || !r.condition(o, typ).Changed.IsZero()
		}
	}
	return visible && slices.ContainsFunc(r.inProgress(), func(p Problem) bool { return !p.since.IsZero() })
}

// inProgress are the conditions with which the pool says that work is running.
func (r *Report) inProgress() []Problem {
	var out []Problem
	for _, o := range present(r.Pool, r.Workload) {
		for _, c := range r.differing(o) {
			if classes[c.Type].role == progress {
				out = append(out, problemOf(o, c, c.Changed))
			}
		}
	}
	return out
}

// failing lists every readiness condition that is not healthy, however briefly. Providers'
// own types are taken to be healthy when True.
func (r *Report) failing() []Problem {
	objects := r.owners()
	for _, m := range r.Machines {
		objects = append(append(objects, m), r.backing(m)...)
	}
	var out []Problem
	for _, o := range objects {
		for _, c := range r.differing(o) {
			if p := problemOf(o, c, c.Changed); p.role == readiness {
				out = append(out, p)
			}
		}
		for _, c := range r.of(o) {
			if _, classified := classify(c); !classified && !c.True() {
				out = append(out, problemOf(o, c, c.Changed))
			}
		}
	}
	return out
}

// ownerActivity is when the pool or one of its MachineSets last changed.
func (r *Report) ownerActivity() time.Time {
	var at time.Time
	for _, o := range present(r.Pool, r.Workload, r.Infrastructure) {
		at = latest(at, r.Activity(o))
	}
	for _, set := range r.Sets {
		at = latest(at, r.Activity(set.Object))
	}
	return at
}

// machineActivity is when a machine last changed, zero without Machines.
func (r *Report) machineActivity() time.Time {
	var at time.Time
	for _, m := range r.Machines {
		at = latest(at, r.Activity(m))
		for _, o := range r.backing(m) {
			at = latest(at, r.Activity(o))
		}
	}
	return at
}

// Activity is the latest recorded time at which anything happened to an object.
func (r *Report) Activity(o *checks.Object) time.Time {
	at := latest(created(o), deleted(o), SpecEdited(o))
	for _, c := range r.of(o) {
		at = latest(at, c.Changed)
	}
	return at
}
