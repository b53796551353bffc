package nodepool

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Examined is one payload of the pool compared with the name of its secret. It
// keeps conclusions only; the text is gone when the examination ends.
type Examined struct {
	Secret *Secret
	State  payload.State
	// Verified is yes, no, or unknown with the reason in Why.
	Verified Answer
	Why      string
	// ClusterMissing tells that the HostedCluster would have been needed.
	ClusterMissing bool
}

// examinePayload compares the readable payloads of an explained pool with the
// names of their secrets and with each other, and fills p.Payload.
func examinePayload(p *Pool) {
	p.Payload = Payload{Verified: Unknown, Basis: "no payload is readable", Difference: []payload.Change{}}
	texts := map[string]*payload.Payload{}
	for _, hash := range p.payloadHashes() {
		s, ok := p.Secret(TokenSecret, hash)
		if !ok {
			continue
		}
		x, text := p.examine(s)
		p.Payload.Examined = append(p.Payload.Examined, x)
		if text != nil {
			texts[hash] = text
		}
	}

	p.verifyPayload()
	p.comparePayloads(texts)
	p.Payload.Notes = append(hashNotes(p), userDataNotes(p)...)
}

// payloadHashes lists the deployed, the effective and the completed hash.
func (p *Pool) payloadHashes() []string {
	return named(p.Hashes.Deployed.Value, p.EffectiveHash, p.Hashes.Completed.Value)
}

// named leaves out what is not known and what is there already.
func named(list ...string) []string {
	return lists.Distinct(lists.Filter(list, func(text string) bool { return text != "" }))
}

// verifyPayload takes the answer of the first readable payload: the deployed
// one, else the effective one. The completed one is examined for comparisons
// only.
func (p *Pool) verifyPayload() {
	e := &p.Payload
	for _, x := range e.Examined {
		if x.State == payload.Readable && p.InUse(x.Secret) {
			e.Verified = x.Verified
			e.Basis = x.Why
			return
		}
	}

	for _, x := range e.Examined {
		if x.State != payload.Absent && x.State != payload.Readable {
			e.Basis = fmt.Sprintf("the payload of %s is %s", x.Secret.Name, x.State)
			return
		}
	}
}

// examine recomputes the hash of one token secret.
func (p *Pool) examine(s *Secret) (Examined, *payload.Payload) {
	text, state := payload.Read(s.Object)
	x := Examined{Secret: s, State: state, Verified: Unknown}
	if state != payload.Readable {
		return x, nil
	}

	name, ok := payload.ParseHash(s.Hash)
	in, why := p.suffixInputs(s, text.Runc())
	switch {
	case !ok:
		x.Why = s.Name + " has no hash"
		return x, text
	case why != "":
		x.Why = why
		x.ClusterMissing = p.HostedCluster == nil
		return x, text
	}

	variants, err := payload.Variants(in)
	if err != nil {
		x.Why = fmt.Sprintf("HostedCluster %s: %s", p.ClusterName, err)
		return x, text
	}

	x.judge(name, text.Hash(), variants)
	return x, text
}

// judge looks for a suffix that turns the payload into the name.
func (x *Examined) judge(name, config payload.Hash, variants []payload.Variant) {
	fit, ok := payload.Fit(name, config, variants)
	switch {
	case !ok:
		x.Verified = No
		x.Why = fmt.Sprintf("the payload in %s hashes to %s with the current names and configuration, and no older formula matches the hash in its name",
			x.Secret.Name, variants[0].Suffix.Full(config))
	case fit.Present():
		x.Verified = Yes
		x.Why = "the payload in " + x.Secret.Name + " matches the hash in its name"
	default:
		x.Verified = Yes
		x.Why = "the payload in " + x.Secret.Name + " matches the hash in its name with " + fit.Notes()
	}
}

// suffixInputs collects what follows the machine configuration in a hash, for
// a payload; why says what is missing.
func (p *Pool) suffixInputs(s *Secret, runc bool) (in payload.Inputs, why string) {
	if p.HostedCluster == nil {
		return in, "the hash includes names from HostedCluster " + p.ClusterName + ", which is not in the input"
	}
	if ContentCounts(p.Object) {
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

// payloadVersions lists the releases that a payload may be made for, the one
// that its own secret names first.
func (p *Pool) payloadVersions(s *Secret) []string {
	own := ""
	if s != nil {
		if text, ok := payload.Text(s.Object, "release-version"); ok && versionPattern.MatchString(text) {
			own = text
		}
	}

	v := p.Versions
	list := []string{own, v.Requested.Value, v.Deployed.Value, v.Completed.Value}
	if s != nil && s.Hash == p.Hashes.Deployed.Value {
		list = []string{own, v.Deployed.Value, v.Requested.Value, v.Completed.Value}
	}
	return named(list...)
}

// maxNames bounds the names that are tried for pull secret and trust bundle.
const maxNames = 16

// otherPullSecrets are names that the cluster may have used for its pull
// secret before, otherTrustBundles for its trust bundle.
func (p *Pool) otherPullSecrets() []string {
	return p.others(SecretKind, payload.Cluster.PullSecret, func(o *model.Object) bool { return o.Get("type").Text() == "kubernetes.io/dockerconfigjson" })
}

func (p *Pool) otherTrustBundles() []string {
	return p.others(ConfigMapKind, payload.Cluster.TrustBundle, func(o *model.Object) bool { return o.Get("data", "ca-bundle.crt").Present() })
}

func (p *Pool) others(gk model.GroupKind, present func(payload.Cluster) string, fits func(*model.Object) bool) []string {
	now := present(payload.NewCluster(p.HostedCluster))
	out := lists.Pick(p.Snapshot.List(gk, p.Namespace), func(o *model.Object) (string, bool) { return o.Name, o.Name != now && fits(o) })
	return out[:min(len(out), maxNames)]
}

// comparePayloads compares what nodes run with what they get: the deployed with
// the effective payload or, once that is deployed, the completed with it.
func (p *Pool) comparePayloads(texts map[string]*payload.Payload) {
	from := p.Hashes.Deployed.Value
	to := p.EffectiveHash
	if from == to {
		from = p.Hashes.Completed.Value
	}

	hasBoth := texts[from] != nil && texts[to] != nil
	if from == to || !hasBoth {
		return
	}

	p.Payload.From = from
	p.Payload.To = to
	if list := payload.Difference(texts[from], texts[to]); list != nil {
		p.Payload.Difference = list
	}
}

// InUse reports whether a secret is of the deployed or the effective payload.
func (p *Pool) InUse(s *Secret) bool {
	effective := p.EffectiveHash != "" && s.Hash == p.EffectiveHash
	return effective || p.Hashes.Deployed.Is(s.Hash)
}
