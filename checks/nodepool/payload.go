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

// oldAndNewPayload returns the hashes of the payload that nodes run, and of the one that they will get.
func (p *Pool) oldAndNewPayload() (from, to string) {
	if rolloutStarted := p.Hashes.Deployed.Value == p.EffectiveHash; rolloutStarted {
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

// InUse reports whether a Secret belongs to the payload that the workload references or that the
// operator maintains.
func (p *Pool) InUse(s *Secret) bool {
	effective := p.EffectiveHash != "" && s.Hash == p.EffectiveHash
	return effective || p.Hashes.Deployed.Is(s.Hash)
}
