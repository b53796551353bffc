// Package secretstate tells what happens to the Secrets of an explained NodePool. The input often
// fits several states, so it leads with what holds in all of them, and names the states after that.
//
// This package is kept for compatibility. New programs should use package plugin.
package secretstate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
)

// Outcome is what happens to the Secrets of the payload that a Summary leads with.
type Outcome int

// The outcomes.
const (
	// Unknown means that the possible states disagree.
	Unknown Outcome = iota
	// Kept, Created and Missing are about the effective payload, which every reconcile maintains.
	Kept
	Created
	Missing
	// KeptForNow is about the deployed payload, which may not be the effective one.
	KeptForNow
	// Requested means that the current payload is the effective one, but the input does not show
	// whether its Secrets exist yet. Its hash may be unknown too.
	Requested
	// Removed means that the pool or its HostedCluster goes, or has gone.
	Removed
)

// Summary is what all possible states of a pool agree on.
type Summary struct {
	Outcome Outcome
	// Payload is the hash that the outcome is about, if it is about one.
	Payload string
	// Expiring and Expired are the payloads whose token is retired.
	Expiring, Expired []string
	// States are the possible ones, the ordinary one first.
	States []nodepool.State
	// Alike is true if all of them maintain the same Secrets.
	Alike bool
}

// Of summarizes an explained pool.
func Of(p *nodepool.Pool) Summary {
	s := Summary{States: p.Candidates}
	s.Outcome, s.Payload = outcomeOf(p)
	s.Alike = treatedAlike(p)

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

func treatedAlike(p *nodepool.Pool) bool {
	if len(p.Candidates) == 1 || p.EffectiveHash != "" || p.ClusterMissing() {
		return true
	}

	// Both maintain the current payload, even if no object has its hash yet.
	return only(p.Candidates, nodepool.NewRollout, nodepool.SupersededRollout)
}

func outcomeOf(p *nodepool.Pool) (outcome Outcome, payload string) {
	deployed := p.Hashes.Deployed.Value
	switch {
	case p.State == nodepool.Unsupported:
		return Unknown, ""
	case p.State == nodepool.Deleting, p.ClusterMissing():
		return Removed, ""
	case p.EffectiveHash != "":
		return effectiveOutcome(p), p.EffectiveHash
	case only(p.Candidates, replacing...):
		return Requested, ""
	case only(fatesOf(p, deployed), nodepool.Kept), rollsToLivePayload(p):
		return KeptForNow, deployed
	case only(p.Candidates, nodepool.Rolling, nodepool.WillRoll):
		return Requested, ""
	}
	return Unknown, ""
}

// replacing are the states in which the current payload can take the place of the deployed one.
var replacing = []nodepool.State{nodepool.NewRollout, nodepool.SupersededRollout, nodepool.WillRoll}

func effectiveOutcome(p *nodepool.Pool) Outcome {
	fates := fatesOf(p, p.EffectiveHash)
	switch {
	case slices.Contains(fates, nodepool.Missing):
		return Missing
	case p.Has.Secrets && slices.Contains(fates, nodepool.Created):
		return Created
	case only(fates, nodepool.Kept):
		return Kept
	}
	return Requested
}

// rollsToLivePayload recognizes a rollout of generation A. Its janitor does not spare a deployed
// payload that is superseded, so those Secrets have no certain verdict.
func rollsToLivePayload(p *nodepool.Pool) bool {
	if !only(p.Candidates, nodepool.Rolling, nodepool.WillRoll) {
		return false
	}

	for _, role := range []nodepool.SecretRole{nodepool.TokenSecret, nodepool.UserDataSecret} {
		if s, observed := p.Secret(role, p.Hashes.Deployed.Value); !observed || s.Marked {
			return false
		}
	}
	return true
}

func fatesOf(p *nodepool.Pool, payload string) []nodepool.Fate {
	var fates []nodepool.Fate
	for _, v := range p.Verdicts {
		if payload != "" && v.Hash == payload {
			fates = append(fates, v.Fate)
		}
	}
	return fates
}

// only reports whether there are items, and all of them are among the allowed ones.
func only[T comparable](items []T, allowed ...T) bool {
	for _, item := range items {
		if !slices.Contains(allowed, item) {
			return false
		}
	}
	return len(items) > 0
}
