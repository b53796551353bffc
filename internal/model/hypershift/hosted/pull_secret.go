package hosted

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// PullSecretSync says whether new content of a HostedCluster's pull secret reaches the existing nodes of a
// pool. On AWS and Azure, a DaemonSet copies it to the nodes of pools with the upgrade type Replace.
type PullSecretSync int

// The answers.
const (
	// PullSecretNotSynced means that only new nodes get the content.
	PullSecretNotSynced PullSecretSync = iota
	// PullSecretMaybeSynced is for an unknown release or one before 4.22, where it depends on the patch release.
	PullSecretMaybeSynced
	// PullSecretSynced means that the nodes get the content without a rollout.
	PullSecretSynced
)

// CheckPullSecretOnNode is the advice for PullSecretMaybeSynced.
const CheckPullSecretOnNode = "once the new content is applied, look at /var/lib/kubelet/config.json on a node; " +
	"only if that file stays old, give the pull secret a new name in the HostedCluster, which rolls every NodePool of the cluster"

// PullSecretSyncOf returns the answer for a NodePool. release is that of the HostedCluster, or zero if it is unknown.
func PullSecretSyncOf(nodePool, hostedCluster model.Value, release version.Version) PullSecretSync {
	platform := hostedCluster.Find("spec", "platform", "type").Text()
	switch {
	case platform != "AWS" && platform != "Azure", nodePool.Find("spec", "management", "upgradeType").Text() == "InPlace":
		return PullSecretNotSynced
	case release.IsZero(), version.Older(release, version.ParseOrZero("4.22.0"), version.CoreOnly):
		return PullSecretMaybeSynced
	}
	return PullSecretSynced
}
