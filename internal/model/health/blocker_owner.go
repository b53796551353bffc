package health

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
)

// blockedByOwner finds what keeps an owner of machines from making more of them, or fewer.
func (r *Report) blockedByOwner(o *checks.Object) {
	for _, c := range r.of(o) {
		if reason := r.ownerReason(c); reason != "" && !r.echoes(c) {
			r.Block(o, c, reason)
			return
		}
	}
}

// ownerReason is the reason for which a condition of an owner blocks, "" when it does not.
func (r *Report) ownerReason(c Condition) string {
	switch c.Type {
	case "RollingOut":
		undecided := c.Reason == "WaitingForRolloutDecision" && r.lasting(c)
		if undecided || c.Reason == "RolloutBlocked" {
			return ByUpdate
		}
	case "EtcdClusterHealthy", talosEtcdHealthy, "ControlPlaneComponentsHealthy":
		if c.False() && r.lasting(c) {
			return ByPreflight
		}
	case "MachineSetReady":
		// A v1beta1 MachineDeployment mirrors the failed preflight check of its MachineSet.
		if c.False() && c.Reason == "PreflightCheckFailed" && len(r.Sets) == 0 {
			return r.scalingReason(c)
		}
	case "MachinesCreated":
		if c.False() {
			return r.scalingReason(c)
		}
	case "ScalingUp", "ScalingDown":
		if c.True() && strings.Contains(c.Message, "blocked") {
			return r.scalingReason(c)
		}
	}
	return ""
}

// settling are lines of a control plane that does one thing after the other.
var settling = regexp.MustCompile(`(?m)^\* waiting for .*$`)

// scalingReason says why an owner cannot scale, "" while it waits for its own last step.
func (r *Report) scalingReason(c Condition) string {
	waits := settling.MatchString(c.Message)
	onlyWaits := waits && !strings.Contains(settling.ReplaceAllString(c.Message, ""), "* ")
	text := c.Reason + " " + c.Message
	switch {
	case onlyWaits && !r.lasting(c):
		return ""
	case waits, strings.Contains(strings.ToLower(text), "preflight"), strings.Contains(text, "certificates"):
		return ByPreflight
	case strings.Contains(text, "Bootstrap"), strings.Contains(text, "KubeadmConfigTemplate"):
		return ByBootstrap
	}
	return ByInfrastructure
}

// complaint is a line with which a control plane says for what it waits, in both API
// versions; it may name machines.
var complaint = regexp.MustCompile(`(?m)^(?:\* waiting for .*|\* Machines? (.+):|Following [Mm]achines are reporting [\w ]+: (.+))$`)

// echoes reports whether a control plane complains of nothing but machines that hold
// the rollout themselves, or are being deleted.
func (r *Report) echoes(c Condition) bool {
	lines := complaint.FindAllStringSubmatch(c.Message, -1)
	for _, line := range lines {
		names := line[1] + line[2]
		if names == "" && len(r.Blockers) == 0 {
			return false
		}
		for name := range strings.SplitSeq(names, ", ") {
			if name != "" && !r.accountedFor(name) {
				return false
			}
		}
	}
	return len(lines) > 0 && len(lines) >= strings.Count("\n"+c.Message, "\n* ")
}

// accountedFor reports whether the Machine of a name is a blocker or is being deleted.
func (r *Report) accountedFor(name string) bool {
	i := slices.IndexFunc(r.Machines, func(m *checks.Object) bool { return m.Name == name })
	return i >= 0 && (deleting(r.Machines[i]) || r.blocks(r.Machines[i]))
}

// blocks reports whether an object is a blocker.
func (r *Report) blocks(o *checks.Object) bool {
	return slices.ContainsFunc(r.Blockers, func(b Blocker) bool { return b.Object == o })
}

// preflightConditions must all be True, on a control plane and on its Machines, before
// it adds or removes a member. Unknown fails the check as False does.
var preflightConditions = []string{
	"EtcdClusterHealthy", "ControlPlaneComponentsHealthy", "EtcdMemberHealthy", "EtcdPodHealthy",
	"APIServerPodHealthy", "ControllerManagerPodHealthy", "SchedulerPodHealthy", "AgentHealthy",
}

// blockedByHealth finds a lasting health problem. It runs only when no other blocker is
// known, because a machine that is stuck for another reason is unhealthy too.
func (r *Report) blockedByHealth() {
	objects := present(r.Workload)
	if r.Manager == ControlPlane {
		objects = append(objects, r.Machines...)
	}
	for _, o := range slices.DeleteFunc(objects, deleting) {
		for _, c := range r.of(o) {
			if slices.Contains(preflightConditions, c.Type) && !c.True() && r.lasting(c) && !r.echoes(c) {
				r.Block(o, c, ByPreflight).Message = Quote(c)
				return
			}
		}
	}
	if r.Moves() || r.Empty {
		return // not being available is then a symptom, not a cause
	}
	for _, c := range r.of(r.Workload) {
		if (c.Type == "Available" || c.Type == "Ready") && c.False() && r.lasting(c) {
			r.Block(r.Workload, c, ByNode).Message = Quote(c)
			return
		}
	}
}

// blockedByProvider finds a failure of a provider that manages the instances itself.
func (r *Report) blockedByProvider() {
	if r.Manager != Provider {
		return
	}
	if r.Infrastructure != nil && r.failed(r.Infrastructure) {
		return
	}
	for _, o := range present(r.Infrastructure, r.Workload) {
		for _, c := range r.of(o) {
			if c.False() && (strings.Contains(c.Reason, "Failed") || c.Value.Get("severity").Text() == "Error") {
				b := r.Block(o, c, ByInfrastructure)
				b.Remedy = "the provider reports a failure: check the conditions of this object and the provider's logs"
				// No counter shows a change to the scaling group that the provider cannot apply.
				b.decisive = o == r.Infrastructure && r.lasting(c)
				return
			}
		}
	}
}
