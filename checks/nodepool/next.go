package nodepool

import (
	"cmp"
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/internal/ordinary"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
)

// nextActions describes in sentences what the HyperShift operator does next with an explained pool,
// in order. It begins with whatever must end before the operator acts:
//
//	Nothing happens until the pause ends (spec.pausedUntil); then:
//	The next reconcile creates the Secrets of payload bbbb and points MachineDeployment/workers to them.
//	Then machines are replaced.
//
// A payload is the ignition configuration of the nodes. Here, bbbb is the pool's EffectiveHash. It becomes
// Hashes.Deployed with that reconcile, and Hashes.Completed once all nodes have it.
func nextActions(p *Pool) []string {
	out := []string{}
	if p.Paused() && !p.Deleting() {
		out = append(out, "Nothing happens until the pause ends (spec.pausedUntil); then:")
	}
	if p.ClusterMissing() {
		out = append(out, fmt.Sprintf("Every reconcile fails until HostedCluster %s/%s exists; then:", p.Namespace, p.ClusterName))
	}
	if b, ok := p.activeBlock(); ok {
		out = append(out, fmt.Sprintf("Every reconcile stops at condition %s (%s) until %s; then:", b.Type, b.Reason, p.endOfBlock(b)))
	}
	out = append(out, p.Health().Advice()...)
	out = append(out, stateActions(p)...)
	return append(out, templateActions(p)...)
}

func stateActions(p *Pool) []string {
	if p.hasNoSecretsYet && !p.IsDeletingOrUnsupported() {
		return []string{"The operator creates the pool's first Secrets, from which its machines boot."}
	}

	switch p.State {
	case Undetermined: // the objects fit several states
		if ordinary.IsRollout(p.Candidates) {
			return rolloutActions(p)
		}
		return undeterminedActions(p)
	case Deleting:
		return deletingActions(p)
	case Unsupported:
		return []string{"No prediction is possible: rollout-pin does not support the design of this HyperShift operator."}
	case Steady, Settled: // no change is pending, under a newer or an older operator
		return steadyActions(p)
	case ManagementDrift, CompletedDrift: // the payload has changed, but no user asked for that
		return driftActions(p)
	}
	return rolloutActions(p)
}

// undeterminedActions describes what happens in every candidate state, and what input would decide
// between them.
func undeterminedActions(p *Pool) []string {
	var out []string
	if p.EffectiveHash != "" {
		out = append(out, "In every possible state, the operator maintains the Secrets of payload "+p.EffectiveHash+".")
	}

	switch p.WillWrite() {
	case Yes:
		out = append(out, "In every possible state, the next reconcile updates "+p.WorkloadName()+".")
	case No:
		out = append(out, "In every possible state, the next reconcile leaves "+p.WorkloadName()+" as it is.")
	}

	if len(p.Candidates) <= maxExplainedCandidates {
		for _, c := range p.Candidates {
			out = append(out, "If the state is "+string(c)+": "+p.describeCandidate(c))
		}
	}

	if p.Decider == nil {
		return append(out, "Further steps depend on information that is not in the input.")
	}
	return append(out, "Further steps depend on "+p.Decider.Fact+": "+p.Decider.How)
}

const maxExplainedCandidates = 4

func (p *Pool) describeCandidate(s State) string {
	deployed := hashText(p.Hashes.Deployed.Value)
	switch s {
	case Steady, Settled:
		return "nothing is pending."
	case ManagementDrift:
		return "no node rolls, and new machines still get payload " + deployed + "."
	case CompletedDrift:
		return "no new rollout starts, but the operator refreshes only the Secrets of payload " + hashText(p.Hashes.Completed.Value) + "."
	case AdoptedRollout, ContinuedRollout:
		return "the rollout to payload " + deployed + " continues."
	case SupersededRollout:
		return "the rollout to payload " + deployed + " is superseded by a newer payload."
	}
	return "the nodes roll to the newest payload " + hashText(p.Hashes.Current.Value) + "."
}

func deletingActions(p *Pool) []string {
	if !p.PoolDeleting() {
		return []string{"The HostedCluster is being deleted: its pools are deleted too, and the operator cleans up their remaining Secrets."}
	}
	if n := len(p.Machines); n > 0 {
		return []string{fmt.Sprintf("The operator waits until the last machine is gone (%d in the input), then deletes the pool's Secrets and removes the NodePool's finalizer.", n)}
	}
	return []string{"The operator waits until the last machine is gone, then deletes the pool's Secrets and removes the NodePool's finalizer."}
}

func steadyActions(p *Pool) []string {
	if p.Rollout.Active == Yes {
		return []string{
			"Machines are still being " + updateVerb(p) + " to return to the payload of the last completed rollout, although the conditions show no update.",
			"When all machines are updated, the operator removes its record of the rollout in progress from the NodePool.",
		}
	}

	if p.WorkloadExists == No && p.ManagesMachines {
		return []string{"The next reconcile recreates " + p.WorkloadName() + " with payload " + hashText(p.EffectiveHash) + "."}
	}
	if p.hasWorkLeft() {
		return []string{"The payload stays as it is. The pool waits for " + p.Health().Assessment.WaitingFor + "."}
	}
	return []string{"Nothing changes until someone edits the NodePool or its HostedCluster, or HyperShift itself changes the payload. Tokens are rotated every 5.5 hours."}
}

// hasWorkLeft reports whether machines are being created or deleted, whatever the state of the Secrets.
func (p *Pool) hasWorkLeft() bool {
	a := p.Health().Assessment
	return a.Health == health.Progressing || a.Health == health.Stuck
}

func driftActions(p *Pool) []string {
	if p.State == CompletedDrift && p.Hashes.Deployed.Set() {
		out := []string{
			"The operator refreshes only the Secrets of payload " + p.EffectiveHash + ", although new machines get " + p.Hashes.Deployed.Value + ".",
		}
		if p.Rollout.Complete != Yes {
			return append(out, "When all machines are updated, the operator records "+p.Hashes.Deployed.Value+" as completed, and refreshes its Secrets from then on.")
		}
		return append(out, "The operator next records "+p.Hashes.Deployed.Value+" as completed, and refreshes its Secrets from then on.")
	}

	out := []string{"No node is replaced, because the operator sees no edit behind its newest payload. New machines still get payload " + hashText(p.EffectiveHash) + "."}
	if p.WorkloadExists == No && p.ManagesMachines {
		out = append(out, "The next reconcile recreates "+p.WorkloadName()+" with that payload.")
	}
	return append(out, "The postponed change rolls out with the next change to the pool's configuration or release.")
}

// rolloutActions describes the next steps for the states in which a change was requested.
func rolloutActions(p *Pool) []string {
	if !p.ManagesMachines {
		return []string{"HyperShift manages no machines on this platform, so the next reconcile records the new version and hashes at once."}
	}

	switch p.WillWrite() {
	case Yes:
		return workloadUpdateActions(p)
	case Unknown:
		return []string{"The input does not show whether the next reconcile gives " + p.WorkloadName() + " another payload."}
	}

	if p.Rollout.Complete == Yes {
		return []string{"All machines are updated: the next reconcile records the new version and hashes on the NodePool, which ends the rollout."}
	}

	out := []string{p.WorkloadName() + " already has payload " + hashText(p.EffectiveHash) + "; machines are " + updateVerb(p) + " until all of them have that payload."}
	if p.State == ContinuedRollout || p.State == AdoptedRollout {
		out = append(out, "The rollout keeps its payload; a newer change that HyperShift itself made waits for the next rollout.")
	}
	return append(out, "On completion, the version and hashes are recorded on the NodePool.")
}

func workloadUpdateActions(p *Pool) []string {
	target := hashText(p.EffectiveHash)
	out := []string{}
	if p.Hashes.Deployed.Is(p.EffectiveHash) && p.EffectiveHash != "" {
		return append(out, "The next reconcile writes the version to "+p.WorkloadName()+", which keeps payload "+target+".")
	}

	prefix := "The next reconcile creates the Secrets of payload "
	if _, exists := p.Secret(TokenSecret, p.EffectiveHash); exists {
		prefix = "The next reconcile keeps the Secrets of payload "
	}
	out = append(out, prefix+target+" and points "+p.WorkloadName()+" to them.")
	if p.State == SupersededRollout {
		out = append(out, "The running rollout to "+p.Hashes.Deployed.Value+" is abandoned; the operator cleans up its Secrets once "+p.WorkloadName()+" no longer references them.")
	}
	return append(out, "Then machines are "+updateVerb(p)+".")
}

func updateVerb(p *Pool) string {
	if p.UpgradeType == "InPlace" {
		return "updated in place"
	}
	return "replaced"
}

func hashText(hash string) string { return cmp.Or(hash, "(hash unknown)") }

func templateActions(p *Pool) []string {
	if p.Gates.PlatformTemplate != Yes {
		return nil
	}
	return []string{"The machine template changes too, which replaces every machine; the new machines get payload " + hashText(p.EffectiveHash) + "."}
}
