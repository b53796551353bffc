package nodepool

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Examined is the result of checking an ignition payload against the hash in its Secret's name. It does
// not keep the payload's text.
type Examined struct {
	Secret *Secret
	State  payload.State
	// Verified is whether the hash matches. Why gives the reason.
	Verified Answer
	Why      string
	// ClusterMissing is true if the check needs the HostedCluster, which the input lacks.
	ClusterMissing bool
}

// examinePayloads checks the pool's readable ignition payloads, and compares the old with the new one.
// The Secret token-workers-c3481e6f should hold a machine configuration that hashes to c3481e6f, together
// with a suffix of values from the HostedCluster.
func examinePayloads(p *Pool) Payload {
	out := Payload{Difference: []payload.Change{}}
	readable := map[string]*payload.Payload{}
	for _, hash := range p.payloadHashes() {
		s, ok := p.Secret(TokenSecret, hash)
		if !ok {
			continue
		}
		examined, content := p.checkPayloadHash(s)
		out.Examined = append(out.Examined, examined)
		if content != nil {
			readable[hash] = content
		}
	}
	out.Verified, out.Basis = p.summarizeVerification(out.Examined)

	if from, to := p.oldAndNewPayload(); from != to && readable[from] != nil && readable[to] != nil {
		out.From, out.To = from, to
		out.Difference = append(out.Difference, payload.Difference(readable[from], readable[to])...)
	}
	out.Notes = append(hashNotes(p), userDataNotes(p)...)
	return out
}

// oldAndNewPayload returns the hashes of the payload that nodes run, and of the one that they will get. The
// new one is EffectiveHash. The old one is on the MachineDeployment (Deployed) until the rollout starts, and
// after that only in the NodePool's record of its last rollout (Completed).
func (p *Pool) oldAndNewPayload() (from, to string) {
	if p.Hashes.Deployed.Value == p.EffectiveHash { // The rollout has started.
		return p.Hashes.Completed.Value, p.EffectiveHash
	}
	return p.Hashes.Deployed.Value, p.EffectiveHash
}

// summarizeVerification returns the result for the first readable payload that is in use. Without one,
// it says why a payload could not be read.
func (p *Pool) summarizeVerification(all []Examined) (verified Answer, reason string) {
	for _, examined := range all {
		if examined.State == payload.Readable && p.InUse(examined.Secret) {
			return examined.Verified, examined.Why
		}
	}
	for _, examined := range all {
		if examined.State != payload.Absent && examined.State != payload.Readable {
			return Unknown, fmt.Sprintf("the payload of %s is %s", examined.Secret.Name, examined.State)
		}
	}
	return Unknown, "no payload is readable"
}

// payloadHashes returns the hashes of the payloads that the workload references, that the operator
// maintains, and that last reached all nodes.
func (p *Pool) payloadHashes() []string {
	return distinctNonEmpty(p.Hashes.Deployed.Value, p.EffectiveHash, p.Hashes.Completed.Value)
}

func distinctNonEmpty(list ...string) []string {
	return lists.Distinct(lists.Filter(list, func(text string) bool { return text != "" }))
}

// checkPayloadHash recomputes the hash of a token Secret's payload, and compares it with the hash in
// the Secret's name. It also returns the payload, or nil if that is unreadable.
func (p *Pool) checkPayloadHash(s *Secret) (Examined, *payload.Payload) {
	content, state := payload.Read(s.Object)
	examined := Examined{Secret: s, State: state, Verified: Unknown}
	if state != payload.Readable {
		return examined, nil
	}

	hashInName, ok := payload.ParseHash(s.Hash)
	in, missing := p.suffixInputs(s, content.Runc())
	switch {
	case !ok:
		examined.Why = s.Name + " has no hash"
		return examined, content
	case missing != "":
		examined.Why = missing
		examined.ClusterMissing = p.HostedCluster == nil
		return examined, content
	}

	variants, err := payload.Variants(in)
	if err != nil {
		examined.Why = fmt.Sprintf("HostedCluster %s: %s", p.ClusterName, err)
		return examined, content
	}

	examined.verify(hashInName, content.Hash(), variants)
	return examined, content
}

// verify looks for a variant of the operator's formula that turns the payload's hash into the hash in
// the Secret's name.
func (e *Examined) verify(hashInName, configHash payload.Hash, variants []payload.Variant) {
	variant, ok := payload.Fit(hashInName, configHash, variants)
	switch {
	case !ok:
		e.Verified = No
		e.Why = fmt.Sprintf("the payload in Secret %s has the hash %s, which is not the hash in the Secret's name",
			e.Secret.Name, variants[0].Suffix.Full(configHash))
	case variant.Present(): // the latest formula, with the current values
		e.Verified = Yes
		e.Why = "the payload in " + e.Secret.Name + " matches the hash in its name"
	default:
		e.Verified = Yes
		e.Why = "the payload in " + e.Secret.Name + " matches the hash in its name with " + variant.Notes()
	}
}

// InUse reports whether a Secret belongs to the payload that the workload references or that the
// operator maintains.
func (p *Pool) InUse(s *Secret) bool {
	effective := p.EffectiveHash != "" && s.Hash == p.EffectiveHash
	return effective || p.Hashes.Deployed.Is(s.Hash)
}
