package nodepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// awaitedUpgrade returns the upgrade of the HostedCluster that ends a block, or nil if there is none:
//
//	09:56  One commit raises the HostedCluster and its NodePool from 4.19 to 4.20.
//	       The operator compares the pool with the last completed version, and sets ValidReleaseImage to False.
//	10:20  The control plane completes 4.20, and the operator accepts the pool's release.
func (p *Pool) awaitedUpgrade(block Block) *health.ControlPlaneUpgrade {
	if block.Type != validRelease || !block.Holds() || p.HostedCluster == nil {
		return nil
	}
	target := p.clusterTargetVersion()
	if target.IsZero() || !p.acceptsReleaseAt(target) {
		return nil
	}

	var upgrade health.ControlPlaneUpgrade
	// The history begins with the newest entry.
	for _, entry := range p.HostedCluster.Find("status", "version", "history").Items() {
		if !p.acceptsReleaseAt(Version(entry.Find("version").Text())) {
			return &upgrade
		}
		if upgrade.Started.IsZero() {
			upgrade.Started = entry.Find("startedTime").Time()
		}
		if entry.Find("state").Text() == "Completed" {
			upgrade.Completed = entry.Find("completionTime").Time()
			if !upgrade.Completed.After(block.Changed) {
				return nil // The control plane was new enough before the block began.
			}
		}
	}
	return nil
}

// acceptsReleaseAt reports whether the operator accepts the pool's release if the control plane has a version.
func (p *Pool) acceptsReleaseAt(controlPlane version.Version) bool {
	r := p.comparedReleases()
	r.Cluster = controlPlane
	return r.Refusal() == ""
}

// clusterTargetVersion returns the version that the HostedCluster is heading for, or zero if it is unknown.
// The status shows a new release only some time after the spec, and never if the operator refuses it.
func (p *Pool) clusterTargetVersion() version.Version {
	inSpec := TagVersion(p.HostedCluster.Find("spec", "release", "image").Text())
	if isRefused := conditions.Of(p.HostedCluster).Get(validRelease).False(); inSpec != "" && !isRefused {
		return Version(inSpec)
	}
	return Version(p.HostedCluster.Find("status", "version", "desired", "version").Text())
}

// endOfBlock completes a sentence such as "nothing rolls until".
func (p *Pool) endOfBlock(block Block) string {
	if upgrade := p.awaitedUpgrade(block); upgrade != nil && upgrade.Completed.IsZero() {
		return "the control plane has finished upgrading"
	}
	return "the cause is fixed"
}
