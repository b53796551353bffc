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
	return Blocker{
		Problem: Problem{Object: o, At: c.Value, Message: c.Summary()},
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
		b := r.Block(o, Condition{Message: v.Text(), Value: v}, reason)
		b.final, b.decisive = true, true
		return true
	}
	return false
}

// advice says what ends a blocker.
var advice = map[string]string{
	ByDrain:          "the drain continues once the pods can be evicted: add replicas, relax the PodDisruptionBudget, or set nodeDrainTimeout",
	ByInfrastructure: "the provider has not provisioned the machine: check the infrastructure object and the provider's logs",
	ByBootstrap:      "the machine is waiting for bootstrap data: check its bootstrap config",
	ByNode:           "the machine has no healthy node: check its console and kubelet logs",
	ByPreflight:      "no machine is added or removed until the preflight check passes",
	ByRemediation:    "the unhealthy machine is replaced first",
	ByHook:           "the hook's owner must remove its annotation from the Machine",
	ByUpdate:         "the update extension failed or is blocking the rollout: check its logs and those of Cluster API",
	ByQuota:          "raise the quota or free up capacity; the provider retries automatically",
	ByPause:          "remove the annotation " + PausedAnnotation + " to let the controller continue",
	BySelector:       "the MachineSet keeps creating replacements for Machines that it does not select: restore their labels, and stop whatever changes them",
	ByTopology:       "fix the error in the Cluster's TopologyReconciled condition; the topology controller retries automatically",
}

const (
	providerHookAdvice = "the control plane provider removes its own hook once the member has left the cluster: check etcd and the provider's logs"
	volumeAdvice       = "deletion continues once the volumes are detached: check the node's VolumeAttachments and the CSI driver, or set nodeVolumeDetachTimeout (nodeVolumeDetachTimeoutSeconds in v1beta2)"
)

// WaitsForVolumes tells the blockers of reason ByDrain whose pods are already gone.
func (b Blocker) WaitsForVolumes() bool { return b.Remedy == volumeAdvice }

// IsDrain tells the blockers of reason ByDrain that still wait for pods.
func (b Blocker) IsDrain() bool { return b.Reason == ByDrain && !b.WaitsForVolumes() }

func (b Blocker) advice() string {
	switch {
	case b.final && isMachine(b.Object):
		return "the failure is terminal: fix the cause, then delete the Machine so that it is replaced"
	case b.final:
		return "the failure is terminal: fix the cause, then check the controller's logs"
	case b.Remedy != "":
		return b.Remedy
	case b.Reason == ByInfrastructure && deleting(b.Object):
		return "the provider has not deleted the machine: check the infrastructure object and the provider's logs"
	}
	return advice[b.Reason]
}

// Advice says what ends the blockers, each piece once.
func (r *Report) Advice() []string {
	out := []string{}
	said := map[string]bool{}
	for _, b := range r.Blockers {
		if !said[b.advice()] {
			said[b.advice()] = true
			out = append(out, b.Subject()+": "+b.advice())
		}
	}
	return out
}
