package explain

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// stateSentences explains a NodePool's state, which decides the ignition Secrets that the HyperShift operator
// keeps. An incomplete input can allow several states. That matters only if they keep different Secrets, and
// the user is then told which input would decide it.
func stateSentences(p *nodepool.Pool, summary secretstate.Summary, wide bool) []string {
	sentences := []string{display.Sentence(summary.Meaning()), deferredChangeText(p, wide), completedDriftText(p)}
	if p.MayLoseWaitingEdit() {
		sentences = append(sentences, nodepool.LostEditWarning)
	}

	if !summary.Alike { // The states keep different Secrets.
		sentences = append(sentences, howToBeSure(p, wide))
		if hazard := secretstate.Hazard(summary.States); hazard != "" {
			sentences = append(sentences, display.Sentence("warning: "+hazard))
		}
	} else if hasUndecidedOldSecret(p) {
		sentences = append(sentences, "On this platform, the HyperShift operator does not delete old user-data Secrets. To see which ones are no longer used, add the Machines and MachineSets to the input.")
	}
	return lists.Filter(sentences, func(text string) bool { return text != "" })
}

// howToBeSure says how to supply the fact that would decide between the possible states, or returns "".
func howToBeSure(p *nodepool.Pool, wide bool) string {
	missing := p.Decider
	if missing == nil {
		return ""
	}

	advice := secretstate.Settle(p) // the short form
	if wide {
		advice = "add " + missing.Fact + ": " + missing.How
	}
	return display.Sentence("to be sure, " + advice)
}

// deferredChangeText is for the two states in which HyperShift itself has changed the nodes' boot
// configuration, and the operator holds that change back so as not to roll nodes unasked. Only the hash of the
// new payload is known, since no Secret has it yet. For other states, it returns "".
func deferredChangeText(p *nodepool.Pool, wide bool) string {
	if p.State != nodepool.ManagementDrift && p.State != nodepool.ContinuedRollout {
		return ""
	}

	payload := "the new payload"
	if p.Hashes.Current.Set() {
		payload += " " + p.Hashes.Current.Value
	}
	what := "No object shows what changes in " + payload + "; usually an operator upgrade has changed HAProxy."
	if p.State == nodepool.ManagementDrift {
		what += " If an edit waited in the paused or blocked pool during the upgrade to v0.1.87 or later, that edit is postponed too."
	}
	if wide {
		return what // the details say when it rolls out
	}
	return what + " Nodes get the new payload with your next edit of the pool's configuration or release."
}

// IsTokenAtRisk reports whether the operator has stopped renewing the token that a NodePool's new machines boot with.
func IsTokenAtRisk(p *nodepool.Pool) bool {
	return p.State == nodepool.CompletedDrift && p.Hashes.Deployed.Set()
}

// TokenWarning is the short warning for such a NodePool.
const TokenWarning = "do not leave the rollout stuck or paused: the token that new machines boot with is not renewed, and stops working within 11 hours"

// completedDriftText says what is at risk in CompletedDrift. Unless the user has given the operator's current
// hash, that state is inferred from signs which can outlast it.
func completedDriftText(p *nodepool.Pool) string {
	if !IsTokenAtRisk(p) {
		return ""
	}

	risk := "The operator does not renew the token of payload " + p.Hashes.Deployed.Value + ", which new machines boot with, until this rollout completes. " +
		"That token stops working within 11 hours, so do not pause the rollout or leave it stuck."
	if _, assumed := p.Params.Assumed(p.Namespace, p.Name, nodepool.KeyHash); assumed {
		return risk
	}
	return risk + " If HyperShift itself has changed the payload once more, which no object shows, the state is ManagementDrift, and the token is safe."
}

// hasUndecidedOldSecret reports whether the input may lack the machines that use a Secret which the
// operator never cleans up.
func hasUndecidedOldSecret(p *nodepool.Pool) bool {
	return slices.ContainsFunc(p.NotEvaluated, func(n model.NotEvaluated) bool {
		return n.ID == "machines" && slices.Contains(n.Rules, "nodepool/leftover-secrets")
	})
}
