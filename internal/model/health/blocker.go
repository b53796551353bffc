package health

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
)

// Reasons of a Blocker.
const (
	ByDrain          = "drain"
	ByInfrastructure = "infrastructure"
	ByBootstrap      = "bootstrap"
	ByNode           = "node"
	ByPreflight      = "preflight"
	ByRemediation    = "remediation"
	ByHook           = "hook"
	ByQuota          = "quota"
	ByUpdate         = "update"
	ByPause          = "paused"
	BySelector       = "selector"
	ByTopology       = "topology"
)

// Blocker is something observed that holds the next step.
type Blocker struct {
	Problem
	Reason string
	// Remedy replaces the general advice for the reason.
	Remedy string

	// final: nobody tries again.
	final bool
	// decisive: the blocker itself proves that the pool is not at rest, whatever the
	// status counters say.
	decisive bool
}

// findBlockers lists what holds the next step, machine by machine.
func (r *Report) findBlockers() {
	for _, m := range r.Machines {
		if !r.blockedByPause(m) {
			r.blockedByMachine(m)
		}
	}
	if r.Workload != nil && r.Workload.Kind != "MachineSet" {
		r.blockedByWorkload()
	}
	for _, set := range r.Sets {
		if r.inUse(set) && !r.blockedByPause(set.Object) {
			r.blockedByOwner(set.Object)
			r.blockedBySelector(set)
		}
	}
	r.blockedByClusterPause()
	r.blockedByProvider()
	if len(r.Blockers) == 0 {
		r.blockedByHealth()
	}
	slices.SortStableFunc(r.Blockers, func(a, b Blocker) int { return strings.Compare(a.Subject(), b.Subject()) })
}

func (r *Report) blockedByWorkload() {
	if !r.blockedByPause(r.Workload) && !r.failed(r.Workload) {
		r.blockedByOwner(r.Workload)
	}
}

// quota is in messages of providers that may make no more machines.
var quota = regexp.MustCompile(`(?i)quota|limit\s?exceeded|exceeds? .*\blimit`)

// Block records a blocker. The result is valid until the next call.
func (r *Report) Block(o *checks.Object, c Condition, reason string) *Blocker {
	if reason == ByInfrastructure && quota.MatchString(c.Message) {
		reason = ByQuota
	}
	r.Blockers = append(r.Blockers, newBlocker(o, c, reason))
	return &r.Blockers[len(r.Blockers)-1]
}

func newBlocker(o *checks.Object, c Condition, reason string) Blocker {
	message, since := c.Summary(), c.Changed
	if stepCounter.MatchString(message) && c.Reason != "" {
		message = c.Reason + ": " + message
	}
	if deleting(o) && isMachine(o) {
		since = deleted(o) // a drain rewrites its condition as pods go
	}
	return Blocker{
		Problem: Problem{Object: o, At: c.Value, Message: message, Condition: c, since: since},
		Reason:  reason, decisive: isMachine(o) && !hasNode(o),
	}
}

// failed finds a failure after which controllers do not try again. Only the older API
// version has a field for it.
func (r *Report) failed(o *checks.Object) bool {
	for _, path := range StatusPaths {
		v := o.Get(path...).Get("failureMessage")
		if v.Text() == "" {
			continue
		}
		reason := ByInfrastructure
		if strings.Contains(v.Text(), "Kind=KubeadmConfig") {
			reason = ByBootstrap
		}
		b := r.Block(o, Condition{Reason: o.Get(path...).Get("failureReason").Text(), Message: v.Text(), Value: v}, reason)
		b.final, b.decisive = true, true
		return true
	}
	return false
}
