package predict

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

// This file has the edits of a HostedCluster's network whose effect depends on the release of the operator.

// noProxyEffects covers the networks that the operator adds to noProxy, which the rollout hash leaves out.
// An edit of the proxy itself is already reported.
func (p *pool) noProxyEffects() []effect {
	before, now := p.cluster.beforeAndAfter()
	sameProxy := equalValues(before.Follow("spec.configuration.proxy"), now.Follow("spec.configuration.proxy"))
	if !sameProxy || slices.Equal(noProxyEntries(before), noProxyEntries(now)) {
		return nil
	}

	what := noProxyListChanges.With(p.cluster.after.Name)
	e := p.operatorImageEffect(what, editAt(p.cluster.after, firstEdited(before, now, "spec.networking", "spec.platform.aws.region")))
	e.reason = wording.New(what.Key(), e.reason.String()) // Stored baselines have the key without the clause about the operator.
	return []effect{e}
}

// defaultEndpointEffects covers a port or address of the API server that keeps its default, but is written out or
// left out. That changes the rollout hash and not the payload. So the operator deploys its newest payload, and
// the nodes roll only if a change of its own was waiting there.
func (p *pool) defaultEndpointEffects() []effect {
	before, now := p.cluster.beforeAndAfter()
	if hosted.APIPort(before) != hosted.APIPort(now) || hosted.APIAddress(before) != hosted.APIAddress(now) {
		return nil // networkEffects reports the new value.
	}

	var out []effect
	for _, path := range [][]string{apiPortPath, apiAddressPath} {
		oldField, newField := before.Get("spec").Get(path...), now.Get("spec").Get(path...)
		if oldField.Exists() == newField.Exists() {
			continue
		}
		e := p.cluster.fieldEffect(p.hasPostponedChange(), oldField, newField)
		switch e.rolls {
		case nodepool.Yes:
			e.reason = defaultWrittenOut.With(deploysPostponedChange)
		case nodepool.Unknown:
			e.reason = defaultWrittenOut.With(mayDeployPostponedChange)
		case nodepool.No:
			e.reason = wording.Unstored(", which keeps the value")
		}
		out = append(out, e)
	}
	return out
}

// hasPostponedChange returns whether the operator's newest payload differs from the deployed one after the change,
// for a reason that rolls no node by itself.
func (p *pool) hasPostponedChange() nodepool.Answer {
	switch {
	case p.installsOperatorWithRolloutHash():
		return nodepool.Unknown // The new operator may bring a change of its own.
	case p.hasOlderOperator():
		return nodepool.No
	case !p.baseHasStatus():
		return nodepool.Unknown
	case len(p.operatorImageEffects())+len(p.noProxyEffects()) > 0:
		return nodepool.Yes
	}

	keepsHAProxy := tagOrDigest(releaseImage(p.before)) == tagOrDigest(releaseImage(p.after))
	switch state := p.explainedBase().State; {
	case state == nodepool.ManagementDrift:
		return nodepool.Yes
	case state == nodepool.Steady && keepsHAProxy:
		return nodepool.No
	}
	return nodepool.Unknown
}

// hasOlderOperator reports whether the pool's objects or the operator's own release show generation A.
func (p *pool) hasOlderOperator() bool {
	return p.operator().Value == nodepool.GenerationA || p.operatorIsOlderThan(nodepool.FirstReleaseWithRolloutHash)
}

// staysOnOlderRelease reports whether the operator's own release is of generation A before and after the change.
// That outweighs the pool's annotations, which a downgrade leaves behind.
func (p *pool) staysOnOlderRelease() bool {
	return p.operatorIsOlderThan(nodepool.FirstReleaseWithRolloutHash) && !p.installsOperatorWithRolloutHash()
}

// installsOperatorWithRolloutHash reports whether the manifests bring a new release that may be of generation C.
func (p *pool) installsOperatorWithRolloutHash() bool {
	wanted := install.ReleaseOf(install.HyperShift, p.snapshots.manifests).Version
	if wanted.IsZero() || nodepool.GenerationOfRelease(wanted) == nodepool.GenerationA {
		return false
	}
	return install.ReleaseOf(install.HyperShift, p.snapshots.base).Version.String() != wanted.String()
}

// kubeVirtNetworkEffects covers the MachineConfig that a KubeVirt pool gets if it has no default network, and its
// cluster has IPv6. Every operator of generation C adds it. Of generation A, only the builds for OpenShift 4.22
// and later do, and no tag.
func (p *pool) kubeVirtNetworkEffects() []effect {
	if p.platformType() != "KubeVirt" {
		return nil
	}

	oldCluster, newCluster := p.cluster.beforeAndAfter()
	had, has := getsNetworkConfig(p.before, oldCluster), getsNetworkConfig(p.after, newCluster)
	editsPool := lacksDefaultNetwork(p.before) != lacksDefaultNetwork(p.after)
	editsCluster := !equalValues(oldCluster.Follow("spec.networking"), newCluster.Follow("spec.networking"))
	if !editsPool && !editsCluster || had == has && had != nodepool.Unknown || p.staysOnOlderRelease() {
		return nil
	}

	e := effect{rolls: nodepool.Unknown, reason: kubeVirtNetworkMayChange}
	if had != nodepool.Unknown && has != nodepool.Unknown && p.operator().DualHash() {
		e = effect{rolls: nodepool.Yes, reason: kubeVirtNetworkChanges}
	}
	if editsPool {
		e.field, e.edits = attachDefaultNetwork, editAt(p.after, fieldAt(p.after.Value, attachDefaultNetwork))
		return []effect{e}
	}
	e.edits = editAt(p.cluster.after, firstEdited(oldCluster, newCluster, "spec.networking"))
	return []effect{p.cluster.withClusterPrefix(e)}
}

const attachDefaultNetwork = "spec.platform.kubevirt.attachDefaultNetwork"

func lacksDefaultNetwork(nodePool *model.Object) bool {
	return poolspec.IsFalse(nodePool.Follow(attachDefaultNetwork))
}

// getsNetworkConfig is Unknown if the input lacks the HostedCluster, or hides one of its networks.
func getsNetworkConfig(nodePool *model.Object, hostedCluster model.Value) nodepool.Answer {
	switch {
	case !lacksDefaultNetwork(nodePool):
		return nodepool.No
	case !hostedCluster.Exists(), slices.ContainsFunc(networkCIDRs(hostedCluster), poolspec.IsUnknownText):
		return nodepool.Unknown
	}
	return nodepool.AnswerOf(hosted.HasIPv6(hostedCluster))
}
