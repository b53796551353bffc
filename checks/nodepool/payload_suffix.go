package nodepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// suffixInputs collects what is needed to recompute the hash in the name of token Secret s. The HyperShift
// operator hashes the machine configuration followed by a suffix: the release, the names of the pull secret
// and trust bundle, and more. The Secret may predate an upgrade or a renaming, so the values that these may
// have had before are collected too.
//
// runc is whether the payload selects that container runtime. If a value is not available, missing says why.
func (p *Pool) suffixInputs(s *Secret, runc bool) (in payload.Inputs, missing string) {
	if p.HostedCluster == nil {
		return in, "the hash includes names from HostedCluster " + p.ClusterName + ", which is not in the input"
	}

	versions := p.payloadVersions(s)
	if len(versions) == 0 {
		return in, "the release of the payload is unknown"
	}

	in = payload.InputsOf(p.Object, p.HostedCluster, versions[0])
	in.Runc = runc
	in.OtherVersions = versions[1:]
	in.OtherPullSecrets = p.otherPullSecrets()
	in.OtherTrustBundles = p.otherTrustBundles()
	return in, ""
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

// otherNames returns the candidates in the pool's namespace, except the one that the HostedCluster names now.
func (p *Pool) otherNames(gk model.GroupKind, currentName func(payload.Cluster) string, isCandidate func(*model.Object) bool) []string {
	current := currentName(payload.NewCluster(p.HostedCluster))
	out := lists.FilterMap(p.Snapshot.List(gk, p.Namespace), func(o *model.Object) (string, bool) { return o.Name, o.Name != current && isCandidate(o) })
	return out[:min(len(out), maxNames)]
}
