// Package secretstate summarizes what happens to the Secrets of an explained NodePool. The input often
// fits several states, so a summary starts with what is true in all of them.
//
// Each ignition payload has a token and a user-data Secret. The operator maintains those of the
// effective payload. That is usually the current one (which it would generate now) or the deployed one
// (which new machines boot with).
package secretstate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
)

// Outcome is what happens to the Secrets of a Summary's Payload.
type Outcome int

// The outcomes.
const (
	// Unknown means that the possible states disagree.
	Unknown Outcome = iota
	// Kept means that the Secrets exist, and that every reconcile maintains them.
	Kept
	// Created means that the next reconcile creates them or, without a Payload, that the pool has none yet.
	Created
	// Missing means that they are needed, but that no reconcile creates them, as during a pause.
	Missing
	// KeptForNow means that new machines boot with them, but that a newer payload may be about to replace them.
	KeptForNow
	// Requested means that the current payload is the effective one, but the input does not show
	// whether its Secrets exist yet. Its hash may be unknown too.
	Requested
	// Removed means that the pool or its HostedCluster is being deleted, or is gone.
	Removed
)

// Summary is what all possible states of a pool agree on.
type Summary struct {
	Outcome Outcome
	// Payload is the hash that the outcome is about, if it is about one.
	Payload string
	// Expiring and Expired are the payloads whose token is retired.
	Expiring, Expired []string
	// States are the possible states, the most common first.
	States []nodepool.State
	// Alike is true if all of them maintain the same Secrets.
	Alike bool
}

// Of summarizes an explained pool. Suppose that it rolls from payload 6e02b7c4 to d19f3a58, and that its
// objects fit two states. If the operator maintains the Secrets of d19f3a58 in both, the result is:
//
//	Outcome: Kept, Payload: d19f3a58, Expiring: [6e02b7c4], States: [NewRollout, ContinuedRollout], Alike: true
func Of(p *nodepool.Pool) Summary {
	s := Summary{States: p.Candidates}
	s.Outcome, s.Payload = outcomeOf(p)
	s.Alike = allStatesMaintainSameSecrets(p)

	for _, v := range p.Verdicts {
		switch {
		case v.Role != nodepool.TokenSecret, v.Hash == "":
		case v.Fate == nodepool.Expiring:
			s.Expiring = append(s.Expiring, v.Hash)
		case v.Fate == nodepool.ExpiredFate:
			s.Expired = append(s.Expired, v.Hash)
		}
	}
	return s
}

func allStatesMaintainSameSecrets(p *nodepool.Pool) bool {
	stateIsKnown := len(p.Candidates) == 1
	effectivePayloadIsKnown := p.EffectiveHash != ""
	if stateIsKnown || effectivePayloadIsKnown {
		return true
	}
	if p.ClusterMissing() || p.HasNoSecretsYet() {
		return true // there is nothing to maintain
	}

	// Both maintain the current payload, even if no object has its hash yet.
	return allAmong(p.Candidates, nodepool.NewRollout, nodepool.SupersededRollout)
}

// outcomeOf returns the strongest statement that is true in all of the pool's possible states.
func outcomeOf(p *nodepool.Pool) (outcome Outcome, payload string) {
	deployed := p.Hashes.Deployed.Value
	switch {
	case p.State == nodepool.Unsupported:
		return Unknown, ""
	case p.State == nodepool.Deleting, p.ClusterMissing():
		return Removed, ""
	case p.HasNoSecretsYet():
		return Created, ""
	case p.EffectiveHash != "":
		// All states maintain the same payload.
		return effectiveOutcome(p), p.EffectiveHash
	case allAmong(p.Candidates, replacingStates...):
		// The operator wants the payload of the present spec, but no object shows its hash.
		return Requested, ""
	case allAmong(secretFatesOfPayload(p, deployed), nodepool.Kept), rollsToUnexpiringPayload(p):
		// Machines boot from the deployed payload, but an edit that the input does not show may replace it.
		return KeptForNow, deployed
	case rollsUnderOlderOperator(p):
		return Requested, ""
	}
	return Unknown, ""
}

// replacingStates are the states in which the current payload can take the place of the deployed one.
var replacingStates = []nodepool.State{nodepool.NewRollout, nodepool.SupersededRollout, nodepool.WillRoll}

// rollsUnderOlderOperator reports whether a rollout runs or is about to start under an operator that
// never postpones a change, and so always maintains the current payload.
func rollsUnderOlderOperator(p *nodepool.Pool) bool {
	return allAmong(p.Candidates, nodepool.Rolling, nodepool.WillRoll)
}

// effectiveOutcome combines the fates of the effective payload's two Secrets.
func effectiveOutcome(p *nodepool.Pool) Outcome {
	fates := secretFatesOfPayload(p, p.EffectiveHash)
	inputHasAllSecrets := p.Has.Secrets
	switch {
	case slices.Contains(fates, nodepool.Missing):
		return Missing
	case inputHasAllSecrets && slices.Contains(fates, nodepool.Created): // otherwise they may exist already
		return Created
	case allAmong(fates, nodepool.Kept):
		return Kept
	}
	return Requested
}

// rollsToUnexpiringPayload reports whether an older operator is rolling, and both
// Secrets of the deployed payload exist without an expiry. That operator removes them if the payload is
// superseded, so they have no certain verdict.
func rollsToUnexpiringPayload(p *nodepool.Pool) bool {
	if !rollsUnderOlderOperator(p) {
		return false
	}

	for _, role := range []nodepool.SecretRole{nodepool.TokenSecret, nodepool.UserDataSecret} {
		secret, exists := p.Secret(role, p.Hashes.Deployed.Value)
		if !exists {
			return false
		}
		if secret.HasExpiry { // It has an expiry.
			return false
		}
	}
	return true
}

func secretFatesOfPayload(p *nodepool.Pool, payload string) []nodepool.Fate {
	var fates []nodepool.Fate
	for _, v := range p.Verdicts {
		if payload != "" && v.Hash == payload {
			fates = append(fates, v.Fate)
		}
	}
	return fates
}

// allAmong reports whether there are items, and all of them are among the allowed ones.
func allAmong[T comparable](items []T, allowed ...T) bool {
	for _, item := range items {
		if !slices.Contains(allowed, item) {
			return false
		}
	}
	return len(items) > 0
}
