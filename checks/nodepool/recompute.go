package nodepool

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
)

// computeRolloutHash computes the rollout hash of the NodePool's present spec, which no object records.
// Newer operators roll nodes when it changes. It covers the nodes' ignition payload, except for the API
// server proxy, which the operator adds by itself.
//
// Builds of the HyperShift operator differ in their formula, so it is found from a known pair:
//
//	payload of the last completed rollout  -- which formula? -->  the hash recorded then (the baseline)
//	payload of the present spec            -- that formula   -->  the result
func computeRolloutHash(p *Pool) (Fact, bool) {
	formulaUnknown := p.hashesTrustBundleContents() // a later hash scheme, whose formulas are not known
	if !p.Versions.Requested.Set() || p.HostedCluster == nil || formulaUnknown {
		return Fact{}, false
	}

	// Find the formulas that turn the completed payload into the baseline.
	baseline, hasBaseline := payload.ParseHash(p.Hashes.RolloutBaseline.Value)
	completed, readable := p.readPayload(p.Hashes.Completed.Value)
	if !hasBaseline || !readable {
		return Fact{}, false
	}
	completedInputs, err := p.rolloutInputs(p.Versions.Completed.Value, completed.content)
	if err != nil {
		return Fact{}, false
	}
	formulas := payload.Calibrate(completed.content.HashWithoutProxy(), completedInputs, baseline)

	// Apply them to the payload of the present spec.
	requested, found := p.findRequestedPayload(formulas, completedInputs, completed)
	if !found {
		return Fact{}, false
	}
	requestedInputs, err := p.rolloutInputs(p.Versions.Requested.Value, requested.content)
	if err != nil {
		return Fact{}, false
	}
	hash, formulasAgree := formulas.Hash(requested.content.HashWithoutProxy(), requestedInputs)
	if !formulasAgree {
		return Fact{}, false
	}
	basis := fmt.Sprintf("computed from the payload of %s with the formula that turns %s into the recorded baseline", requested.secretName, completed.secretName)
	return knownFact(hash.String(), basis), true
}

// tokenPayload is a readable ignition payload with the name of the token Secret that holds it.
type tokenPayload struct {
	secretName string
	content    *payload.Payload
}

func (p *Pool) readPayload(hash string) (tokenPayload, bool) {
	s, ok := p.Secret(TokenSecret, hash)
	if !ok {
		return tokenPayload{}, false
	}
	content, state := payload.Read(s.Object)
	return tokenPayload{secretName: s.Name, content: content}, state == payload.Readable
}

// findRequestedPayload returns a payload that has the currently requested configuration. While
// UpdatingConfig is False, that is the completed payload. During an update, the operator ends the condition's
// message with the hash of the target configuration, so each token Secret is tried against that hash.
func (p *Pool) findRequestedPayload(formulas payload.Calibration, in payload.RolloutInputs, completed tokenPayload) (tokenPayload, bool) {
	updating, ok := p.Current(UpdatingConfig)
	switch {
	case !ok:
		return tokenPayload{}, false
	case updating.False() && updating.Reason == InPlaceFailed: // False then means failed, not finished
		return tokenPayload{}, false
	case updating.False():
		return completed, true
	}
	for _, s := range p.Secrets {
		candidate, state := payload.Read(s.Object)
		if s.Role != TokenSecret || state != payload.Readable {
			continue
		}
		configHash, formulasAgree := formulas.HashWithoutVersion(candidate.HashWithoutProxy(), in)
		if formulasAgree && configHash.String() == lastWord(updating.Message) {
			return tokenPayload{secretName: s.Name, content: candidate}, true
		}
	}
	return tokenPayload{}, false
}

// rolloutInputs returns what the hash covers besides the payload.
func (p *Pool) rolloutInputs(version string, content *payload.Payload) (payload.RolloutInputs, error) {
	in := payload.InputsOf(p.Object, p.HostedCluster, version)
	in.Runc = content.Runc()
	return in.Rollout()
}
