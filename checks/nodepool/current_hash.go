package nodepool

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// currentHashConstraints narrows down which ignition payload (the nodes' boot configuration) the HyperShift
// operator wanted in its last reconcile. Each payload is named by a hash, and has a token Secret:
//
//	completed  all nodes have had it       recorded on the NodePool
//	deployed   new machines boot with it   recorded on the MachineDeployment
//	current    the operator wants it       not recorded
//
// An older operator, which rolls out every new payload at once, leaves these traces of it, best first:
//
//  1. ValidGeneratedPayload says that the Secret "token-workers-c3481e6f" is missing.
//  2. UpdatingConfig names a related hash, and the token Secrets show which payloads are not set to expire.
//     If the two disagree, both are possible: the reconcile may have stopped between writing them.
//  3. The conditions report no update, so the deployed hash is still the current one.
func currentHashConstraints(p *Pool) []constraint {
	if _, upToDate := p.Current(UpdatingConfig); !upToDate {
		return nil // The traces may be from before the last edit.
	}
	if hash := p.hashOfMissingToken(); hash != "" {
		return currentHashIsOneOf("condition ValidGeneratedPayload, which reports the missing token secret "+SecretName(TokenSecret, p.Name, hash), hash)
	}

	fromCondition := p.currentHashFromUpdatingConfig()
	fromTokens := p.currentHashesFromTokens()
	if len(fromCondition)+len(fromTokens) == 0 && p.isIdleWithoutSecrets() {
		return currentHashIsOneOf("current conditions that report no update: every reconcile writes the current hash to "+p.WorkloadName(), p.Hashes.Deployed.Value)
	}

	var sources []string
	if len(fromCondition) > 0 {
		sources = append(sources, "condition UpdatingConfig with the release and the HostedCluster's configuration")
	}
	if len(fromTokens) > 0 {
		sources = append(sources, "token secrets without an expiry annotation")
	} else if len(fromCondition) > 0 && p.Hashes.deployedNotCompleted() {
		// Without tokens, the deployed payload of an unfinished rollout remains possible.
		fromCondition = append(fromCondition, p.Hashes.Deployed.Value)
	}
	return currentHashIsOneOf(strings.Join(sources, "; "), append(fromCondition, fromTokens...)...)
}

// isIdleWithoutSecrets reports whether the last reconcile ran to its end and found nothing to update. It is
// the fallback for an input that lacks some Secrets, as the output of `hypershift dump cluster` does.
func (p *Pool) isIdleWithoutSecrets() bool {
	if p.inputHasAllSecrets() {
		return false
	}
	looksIdle := p.lastReconcileIsCurrent() && p.Hashes.deployedIsCompleted() && conditionsRuleOutUpdate(p)
	if !looksIdle {
		return false
	}
	if c, ok := p.Current(ValidPayload); ok && !c.True() {
		return false
	}

	// Some Secrets can still contradict that: the deployed token expires, or another token does not.
	contradicts := func(s *Secret) bool {
		if s.Role != TokenSecret {
			return false
		}
		if s.Hash == p.Hashes.Deployed.Value {
			return s.HasExpiry
		}
		return !s.HasExpiry
	}
	return !slices.ContainsFunc(p.Secrets, contradicts)
}

// currentHashIsOneOf returns the constraint for a trace, which reports cite as source. A World is one guess
// at the operator's design and hashes. The constraint rules out the guesses with another current hash.
func currentHashIsOneOf(source string, hashes ...string) []constraint {
	if len(hashes) == 0 {
		return nil
	}
	return []constraint{{
		observation: source, citedFor: []operatorInput{inputCurrentHash}, kind: heuristic,
		allows: func(w *World) bool {
			// A newer operator may postpone the current payload, so its traces rule out nothing.
			isNewerOperator := w.operatorHasRolloutHash()
			return isNewerOperator || slices.Contains(hashes, w.CurrentHash)
		},
	}}
}

// hashOfMissingToken returns the hash of the token Secret that ValidGeneratedPayload reports as
// missing, or "". The operator looks for the current payload's token before it creates it, and before
// it checks for a pause.
func (p *Pool) hashOfMissingToken() string {
	c, _ := p.Current(ValidPayload)
	if !c.False() {
		return ""
	}

	_, name, _ := strings.Cut(c.Message, `"`+SecretName(TokenSecret, p.Name, ""))
	hash, _, quoted := strings.Cut(name, `"`)
	if !quoted || !hashPattern.MatchString(hash) {
		return ""
	}
	return hash
}

// currentHashesFromTokens returns the hashes that can be the current one, given all token Secrets.
func (p *Pool) currentHashesFromTokens() []string {
	if !p.hasAllTokens() {
		return nil
	}
	// A paused or blocked operator expires no token. ValidGeneratedPayload shows that the current
	// payload's token exists, but it can be any of them.
	if p.isPausedOrBlocked() {
		if _, found := p.Current(ValidPayload); !found {
			return nil
		}
		return lists.FilterMap(p.Secrets, func(s *Secret) (string, bool) { return s.Hash, s.isToken() })
	}

	unexpiring := lists.FilterMap(p.Secrets, func(s *Secret) (string, bool) { return s.Hash, s.isUnexpiringToken() })
	// The operator expires the completed token as soon as it wants another payload.
	if completed := p.Hashes.Completed.Value; slices.Contains(unexpiring, completed) {
		return []string{completed}
	}

	// The deployed payload is the current one, unless a reconcile created a newer token and then stopped
	// before it updated the MachineDeployment.
	newest, ok := p.newestToken()
	if deployed := p.Hashes.Deployed.Value; ok && slices.Contains(unexpiring, deployed) {
		return slices.Compact([]string{deployed, newest.Hash})
	}
	return unexpiring
}
