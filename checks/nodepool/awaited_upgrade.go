package nodepool

import (
	"regexp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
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
	release, target := p.releaseRefusedByVersion(block), p.clusterTargetVersion()
	if release.IsZero() || target.IsZero() || !p.acceptsReleaseAt(release, target) {
		return nil
	}

	var upgrade health.ControlPlaneUpgrade
	// The history begins with the newest entry.
	for _, entry := range p.HostedCluster.Find("status", "version", "history").Items() {
		if !p.acceptsReleaseAt(release, Version(entry.Find("version").Text())) {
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

// tooNewRelease matches the message of HyperShift's IsValidReleaseVersion. The condition has the same
// reason if the image cannot be pulled, which no upgrade repairs.
var tooNewRelease = regexp.MustCompile(`the latest version supported is.*Attempting to use: "([^"]+)"`)

// releaseRefusedByVersion returns the version of the pool's release, even if its image has only a digest.
// It returns zero if the operator reports another fault than a version that is too new.
func (p *Pool) releaseRefusedByVersion(block Block) version.Version {
	if block.Ahead { // The block is only predicted.
		return p.comparedReleases().Wanted
	}
	if match := tooNewRelease.FindStringSubmatch(block.Message); match != nil {
		return Version(match[1])
	}
	return version.Version{}
}

// acceptsReleaseAt reports whether the operator accepts a release for the pool if the control plane has a version.
func (p *Pool) acceptsReleaseAt(release, controlPlane version.Version) bool {
	r := p.comparedReleases()
	r.Cluster = controlPlane
	if r.Wanted.IsZero() {
		r.Wanted = release
	}
	return r.Refusal() == ""
}

// clusterTargetVersion returns the version that the HostedCluster is heading for, or zero if it is unknown.
// The status shows a new release only some time after the spec, and never if the operator refuses it.
func (p *Pool) clusterTargetVersion() version.Version {
	inSpec := TagVersion(p.HostedCluster.Find("spec", "release", "image").Text())
	if inSpec != "" && !conditions.Of(p.HostedCluster).Get(validRelease).False() {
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
