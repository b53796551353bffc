package nodepool

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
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

// examinePayload fills in p.Payload. It checks each readable payload against the hash in its Secret's
// name, and compares the payloads with each other.
func examinePayload(p *Pool) {
	p.Payload = Payload{Verified: Unknown, Basis: "no payload is readable", Difference: []payload.Change{}}
	payloadsByHash := map[string]*payload.Payload{}
	for _, hash := range p.payloadHashes() {
		s, ok := p.Secret(TokenSecret, hash)
		if !ok {
			continue
		}
		examined, content := p.checkPayloadHash(s)
		p.Payload.Examined = append(p.Payload.Examined, examined)
		if content != nil {
			payloadsByHash[hash] = content
		}
	}

	p.summarizeVerification()
	p.comparePayloads(payloadsByHash)
	p.Payload.Notes = append(hashNotes(p), userDataNotes(p)...)
}

// payloadHashes returns the hashes of the payloads that the workload references, that the operator
// maintains, and that last reached all nodes.
func (p *Pool) payloadHashes() []string {
	return distinctNonEmpty(p.Hashes.Deployed.Value, p.EffectiveHash, p.Hashes.Completed.Value)
}

func distinctNonEmpty(list ...string) []string {
	return lists.Distinct(lists.Filter(list, func(text string) bool { return text != "" }))
}

// summarizeVerification copies to p.Payload the result for the first readable payload that is in use.
// Without one, it records why a payload could not be read.
func (p *Pool) summarizeVerification() {
	result := &p.Payload
	for _, examined := range result.Examined {
		if examined.State == payload.Readable && p.InUse(examined.Secret) {
			result.Verified = examined.Verified
			result.Basis = examined.Why
			return
		}
	}

	for _, examined := range result.Examined {
		if examined.State != payload.Absent && examined.State != payload.Readable {
			result.Basis = fmt.Sprintf("the payload of %s is %s", examined.Secret.Name, examined.State)
			return
		}
	}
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

// suffixInputs collects the values that the operator hashes after the machine configuration, such as
// the release and the pull secret's name. runc is whether the payload selects that container runtime.
// If a value is not available, missing says why.
func (p *Pool) suffixInputs(s *Secret, runc bool) (in payload.Inputs, missing string) {
	if p.HostedCluster == nil {
		return in, "the hash includes names from HostedCluster " + p.ClusterName + ", which is not in the input"
	}
	if ContentCounts(p.Object) { // its hashes also cover the contents of trust bundles
		return in, "the NodePool's hash version is not v1, and its formula is unknown"
	}

	versions := p.payloadVersions(s)
	if len(versions) == 0 {
		return in, "the release of the payload is unknown"
	}

	return payload.Inputs{
		Cluster: payload.NewCluster(p.HostedCluster), Version: versions[0], OtherVersions: versions[1:],
		Stream: p.Object.Get("spec", "osImageStream", "name").Text(), Runc: runc,
		OtherPullSecrets: p.otherPullSecrets(), OtherTrustBundles: p.otherTrustBundles(),
	}, ""
}

// payloadVersions returns the releases for which a payload may have been generated, the most likely
// first.
func (p *Pool) payloadVersions(s *Secret) []string {
	versionInSecret := ""
	if s != nil {
		if text, ok := payload.Text(s.Object, "release-version"); ok && versionPattern.MatchString(text) {
			versionInSecret = text
		}
	}

	v := p.Versions
	list := []string{versionInSecret, v.Requested.Value, v.Deployed.Value, v.Completed.Value}
	if s != nil && s.Hash == p.Hashes.Deployed.Value {
		list = []string{versionInSecret, v.Deployed.Value, v.Requested.Value, v.Completed.Value}
	}
	return distinctNonEmpty(list...)
}

// maxNames bounds the names that are tried for pull secret and trust bundle.
const maxNames = 16

// otherPullSecrets returns the names that the cluster's pull secret may have had earlier.
func (p *Pool) otherPullSecrets() []string {
	return p.otherNames(SecretKind, payload.Cluster.PullSecret, func(o *model.Object) bool { return o.Get("type").Text() == "kubernetes.io/dockerconfigjson" })
}

func (p *Pool) otherTrustBundles() []string {
	return p.otherNames(ConfigMapKind, payload.Cluster.TrustBundle, func(o *model.Object) bool { return o.Get("data", "ca-bundle.crt").Present() })
}

func (p *Pool) otherNames(gk model.GroupKind, currentName func(payload.Cluster) string, isCandidate func(*model.Object) bool) []string {
	current := currentName(payload.NewCluster(p.HostedCluster))
	out := lists.FilterMap(p.Snapshot.List(gk, p.Namespace), func(o *model.Object) (string, bool) { return o.Name, o.Name != current && isCandidate(o) })
	return out[:min(len(out), maxNames)]
}

// comparePayloads compares the payload that nodes run with the one that they will get (EffectiveHash).
// They run the one that the workload references or, once the rollout has started, the completed one.
func (p *Pool) comparePayloads(payloadsByHash map[string]*payload.Payload) {
	from := p.Hashes.Deployed.Value
	to := p.EffectiveHash
	if from == to {
		from = p.Hashes.Completed.Value
	}

	hasBoth := payloadsByHash[from] != nil && payloadsByHash[to] != nil
	if from == to || !hasBoth {
		return
	}

	p.Payload.From = from
	p.Payload.To = to
	if list := payload.Difference(payloadsByHash[from], payloadsByHash[to]); list != nil {
		p.Payload.Difference = list
	}
}

// InUse reports whether a Secret belongs to the payload that the workload references or that the
// operator maintains.
func (p *Pool) InUse(s *Secret) bool {
	effective := p.EffectiveHash != "" && s.Hash == p.EffectiveHash
	return effective || p.Hashes.Deployed.Is(s.Hash)
}
