package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/internal/content"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
)

var pullSecretContentChanged = model.Rule[*nodepool.Pool]{Meta: model.Meta{
	ID: "nodepool/pull-secret-content-changed", Severity: model.Warning,
	Title: "The pull secret of a HostedCluster was edited in place, so existing nodes keep the old credentials",
	Why: "The HyperShift operator starts a rollout when the name of the pull secret changes, but not when its content changes. " +
		"New credentials under the same name therefore do not reach existing nodes. " +
		"The pool's token Secret also keeps the hash of the old content, so the ignition server cannot generate the payload after its next restart. " +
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
	checkContent(p, out, hashedContent{kind: content.PullSecret, mayBeSynced: sync == hosted.PullSecretMaybeSynced})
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
