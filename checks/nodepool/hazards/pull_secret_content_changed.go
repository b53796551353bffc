package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
)

var pullSecretContentChanged = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/pull-secret-content-changed", Severity: model.Warning,
	Title: "The pull secret of a HostedCluster was edited in place, so existing nodes keep the old credentials",
	Why: "The HyperShift operator starts a rollout when the name of the pull secret changes, but not when its content changes. " +
		"New credentials under the same name therefore do not reach existing nodes. " +
		"On AWS and Azure, HyperShift copies a pull secret to the existing nodes of pools with the upgrade type Replace, so the rule skips that case from release 4.22. Some older releases do the same.",
	Fix:    "To deliver the new credentials, copy them to a Secret with a new name, and set that name in the HostedCluster's spec.pullSecret.name. This rolls every NodePool of the cluster.",
	Source: "HyperShift token secret key pull-secret-hash",
	Fails:  contentExample(pullSecretHead + "stringData: {.dockerconfigjson: '{\"auths\":{\"new.example.com\":{}}}'}\n"),
	Passes: contentExample(pullSecretHead + "stringData: {.dockerconfigjson: '{\"auths\":{\"example.com\":{}}}'}\n"),
}, Check: func(p *nodepool.Pool, out *model.Sink) {
	sync := pullSecretSync(p)
	if sync == hosted.PullSecretSynced {
		return
	}
	checkContent(p, out, hashedContent{
		key: "pull-secret-hash", description: "pull secret", nameIn: payload.Cluster.PullSecret,
		mayBeSynced: sync == hosted.PullSecretMaybeSynced,
		hash: func(name string) (string, *model.Object, bool) {
			o, ok := p.Snapshot.Get(nodepool.SecretKind, p.Namespace, name)
			if !ok {
				return "", nil, false
			}
			raw, state := payload.Field(o, ".dockerconfigjson")
			return payload.SumList(raw).String(), o, state == payload.Readable
		},
	})
}}

func pullSecretSync(p *nodepool.Pool) hosted.PullSecretSync {
	if p.HostedCluster == nil {
		return hosted.PullSecretNotSynced // checkContent reports that the HostedCluster is missing
	}
	release := nodepool.ClusterVersion(p.HostedCluster)
	if release.IsZero() {
		release = nodepool.Version(nodepool.TagVersion(p.HostedCluster.Find("spec", "release", "image").Text()))
	}
	return hosted.PullSecretSyncOf(p.Object.Value, p.HostedCluster.Value, release)
}
