package nodepool

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
)

// computeRolloutHash computes the current rollout hash (the hash of what users request) from readable
// ignition payloads, if possible. Operator builds differ in their formula, so it first calibrates: it
// looks for the formula that turns the payload of the last completed rollout into the rollout hash that
// the pool recorded then (the baseline). It then applies that formula to the requested payload. The API
// server proxy's manifest, which the operator adds, is left out of both (HashWithoutProxy).
func computeRolloutHash(p *Pool) {
	if p.Hashes.Rollout.Known || !p.Versions.Requested.Set() {
		return
	}
	if p.HostedCluster == nil || ContentCounts(p.Object) { // no formula is known that hashes trust bundles
		return
	}

	baseline, ok := payload.ParseHash(p.Hashes.RolloutBaseline.Value)
	completedToken, completedPayload, found := p.readPayload(p.Hashes.Completed.Value)
	if !ok || !found {
		return
	}

	in, err := p.rolloutInputs(p.Versions.Completed.Value, completedPayload)
	if err != nil {
		return
	}

	calibration := payload.Calibrate(completedPayload.HashWithoutProxy(), in, baseline, nil)
	requestedToken, requestedPayload := p.findRequestedPayload(calibration, in, completedToken, completedPayload)
	if requestedPayload == nil {
		return
	}

	in, err = p.rolloutInputs(p.Versions.Requested.Value, requestedPayload)
	if err != nil {
		return
	}
	if h, ok := calibration.Hash(requestedPayload.HashWithoutProxy(), in); ok {
		p.Hashes.Rollout = knownFact(h.String(), fmt.Sprintf(
			"computed from the payload of %s with the formula that turns %s into the recorded baseline", requestedToken.Name, completedToken.Name))
	}
}

func (p *Pool) rolloutInputs(version string, content *payload.Payload) (payload.RolloutInputs, error) {
	stream := payload.Stream(p.Object.Get("spec", "osImageStream", "name").Text(), version, content.Runc())
	return payload.NewCluster(p.HostedCluster).Rollout(version, stream)
}

func (p *Pool) readPayload(hash string) (*Secret, *payload.Payload, bool) {
	s, ok := p.Secret(TokenSecret, hash)
	if !ok {
		return nil, nil, false
	}
	text, state := payload.Read(s.Object)
	return s, text, state == payload.Readable
}

// findRequestedPayload returns a token Secret and its payload that have the currently requested
// configuration. That is the completed payload while UpdatingConfig is False, or else one whose hash is
// in the condition's message.
func (p *Pool) findRequestedPayload(calibration payload.Calibration, in payload.RolloutInputs, completedToken *Secret, completedPayload *payload.Payload) (*Secret, *payload.Payload) {
	updating, ok := p.Current(UpdatingConfig)
	switch {
	case !ok:
		return nil, nil
	case updating.False():
		if updating.Reason == InPlaceFailed {
			return nil, nil
		}
		return completedToken, completedPayload
	}

	for _, s := range p.Secrets {
		candidate, state := payload.Read(s.Object)
		if s.Role != TokenSecret || state != payload.Readable {
			continue
		}
		if h, ok := calibration.HashWithoutVersion(candidate.HashWithoutProxy(), in); ok && h.String() == lastWord(updating.Message) {
			return s, candidate
		}
	}
	return nil, nil
}

// AppendedEndpoint detects an operator upgrade that added the API endpoint to the hash formula, without
// any change of configuration. It returns the endpoint that, when appended to the hashed text, turns
// the rollout hash of the last completion (the baseline) into the current one.
func (p *Pool) AppendedEndpoint() (string, bool) {
	baseline, hasBaseline := payload.ParseHash(p.Hashes.RolloutBaseline.Value)
	wanted, hasWanted := payload.ParseHash(p.Hashes.RolloutWithoutVersion.Value)
	hasBoth := hasBaseline && hasWanted
	if !hasBoth || baseline == wanted {
		return "", false
	}

	var cluster model.Value // without a HostedCluster, the defaults
	if p.HostedCluster != nil {
		cluster = p.HostedCluster.Value
	}

	for _, endpoint := range hosted.HashedEndpoints(hosted.EndpointOf(cluster)) {
		if baseline.Append(endpoint) == wanted {
			return endpoint, true
		}
	}
	return "", false
}
