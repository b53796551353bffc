package predict

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// supportedSkew is the source that the rules about version skew cite.
const supportedSkew = "HyperShift versioning support: kubelets may be three minors behind"

// reportRelease returns the check of the rule with the given ID, such as releaseRefused. The rules
// about a pool's release share releaseFinding, so a pool gets at most one finding from them.
func reportRelease(id string) func(*Input, *model.Sink) {
	return eachPool(func(p *pool, out *model.Sink) {
		if f, ok := p.releaseFinding(); ok && f.Rule == id {
			f.NoWorseThanBase = p.isReleaseNoWorseThanBase()
			out.Report(f)
		}
	})
}

// releaseFinding returns the most serious problem with the pool's release.
func (p *pool) releaseFinding() (model.Finding, bool) {
	skew, known := p.skew()
	refusal := p.releases().Refusal() // why the operator's validation fails, or ""

	switch {
	case refusal != "":
		return p.newReleaseFinding(releaseRefused, model.Error, "%s, so the HyperShift operator stops reconciling the pool until the release is reverted", refusal), true
	case !known:
		return model.Finding{}, false
	case skew.poolIsNewer:
		return p.newReleaseFinding(aboveCluster, model.Error, "the NodePool's release %s is newer than its HostedCluster's %s, which is unsupported; the HyperShift operator sets SupportedVersionSkew to False, but still creates the nodes", skew.pool, skew.clusterVersionText()), true
	case p.overtakesCluster():
		return p.overtakingFinding(), true
	case skew.minorsBehind > version.MaxSkew:
		return p.newReleaseFinding(tooFarBehind, model.Error, "the NodePool's release %s is %d minor versions behind its HostedCluster's %s (at most %d are supported); the HyperShift operator sets SupportedVersionSkew to False, but keeps reconciling the pool", skew.pool, skew.minorsBehind, skew.clusterVersionText(), version.MaxSkew), true
	case skew.minorsBehind == version.MaxSkew:
		return p.newReleaseFinding(littleHeadroom, model.Warning, "the NodePool's release %s is %d minor versions behind its HostedCluster's %s: the next minor upgrade of the HostedCluster makes the NodePool unsupported", skew.pool, skew.minorsBehind, skew.clusterVersionText()), true
	case skew.minorsBehind == version.MaxSkew-1:
		return p.newReleaseFinding(littleHeadroom, model.Info, "the NodePool's release %s is %d minor versions behind its HostedCluster's %s: the HostedCluster can have only one more minor upgrade before you must upgrade the NodePool", skew.pool, skew.minorsBehind, skew.clusterVersionText()), true
	}
	return model.Finding{}, false
}

// releases returns the versions that the operator compares to validate the pool's release.
func (p *pool) releases() nodepool.Releases {
	return nodepool.Releases{
		Wanted: nodepool.Version(p.newVersion.Value), Completed: p.completedVersion, Cluster: p.cluster.versionAtRest(p.cluster.after),
		Oldest: p.oldestSupported, Newest: p.newestSupported, HostedCluster: p.cluster.objectForValidation(),
	}
}

// releasesInBase is like releases, but without the change.
func (p *pool) releasesInBase() nodepool.Releases {
	releases := p.releases()
	releases.Wanted = nodepool.Version(p.oldVersion.Value)
	releases.Cluster = p.cluster.versionAtRest(p.cluster.before)
	releases.HostedCluster = cmp.Or(p.cluster.before, p.cluster.after)
	return releases
}

// keepsRefusedRelease reports whether the pool still asks for a release that the operator refused before the change.
func (p *pool) keepsRefusedRelease() bool {
	return p.before != nil && p.oldVersion.Value == p.newVersion.Value && p.releasesInBase().Refusal() != ""
}

// overtakesCluster reports whether the change gives the pool a release to which its HostedCluster has yet to upgrade.
func (p *pool) overtakesCluster() bool {
	running := p.cluster.runningVersion()
	if running.IsZero() || p.oldVersion.Value == p.newVersion.Value {
		return false
	}
	return skewBetween(nodepool.Version(p.newVersion.Value), running).poolIsNewer
}

// overtakingFinding is only a warning. An error would block the sync that has the HostedCluster's upgrade.
func (p *pool) overtakingFinding() model.Finding {
	meanwhile := p.releases()
	meanwhile.Cluster = p.cluster.runningVersion()
	rule, consequence := aboveCluster, "new nodes may be newer than the control plane"
	if meanwhile.Refusal() != "" {
		rule, consequence = releaseRefused, "the HyperShift operator does not reconcile the pool, not even its replicas"
	}
	f := p.newReleaseFinding(rule, model.Warning, "the NodePool gets release %s while its HostedCluster still runs %s; until the HostedCluster has completed its upgrade, %s", meanwhile.Wanted, meanwhile.Cluster, consequence)
	f.Fix = &model.Fix{Description: "to avoid this, raise the NodePool's release only after the HostedCluster has completed its upgrade"}
	return f
}

// newReleaseFinding returns a finding about the pool's release image. It marks the finding as assumed
// if it depends on a version that was read from a spec for lack of a status.
func (p *pool) newReleaseFinding(rule string, severity model.Severity, format string, args ...any) model.Finding {
	f := p.finding(p.after.Get("spec", "release", "image"), format, args...)
	f.Rule = rule
	f.Severity = severity
	if severity == model.Error {
		f.Fix = &model.Fix{Description: p.releaseAdvice(rule)}
	}

	switch {
	case p.completedVersionAssumed && p.dependsOnPoolVersion(rule):
		f.Assumed = true
		f.Message += " (assuming that the NodePool runs the release image that it has in the base)"
	case p.cluster.versionAssumed && p.dependsOnClusterVersion(rule):
		f.Assumed = true
		f.Message += " (assuming that the HostedCluster runs the version of its release image)"
	}
	return f
}

// releaseAdvice says how to end an error about the pool's release.
func (p *pool) releaseAdvice(rule string) string {
	switch skew, known := p.skew(); {
	case known && skew.poolIsNewer:
		return "keep the NodePool at or below " + skew.cluster.String() + " until its HostedCluster has completed an upgrade to " + skew.pool.String()
	case rule == tooFarBehind && skew.afterUpgrade:
		return "upgrade the NodePool to " + p.cluster.version.String() + " first, and the HostedCluster in a later change"
	case rule == tooFarBehind:
		return "give the NodePool a newer release, up to " + skew.cluster.String()
	}
	return "revert the release, or try it on a test cluster and then set annotation " + nodepool.AnnotationSkipValidation +
		" on the HostedCluster to skip the validation, which lets all its pools roll to unsupported releases"
}

// dependsOnPoolVersion reports whether a finding rests on the version that the pool runs today, as the
// refusal of a minor downgrade does. Such a refusal remains if the cluster's version is left out.
func (p *pool) dependsOnPoolVersion(rule string) bool {
	if rule != releaseRefused {
		return false
	}
	releases := p.releases()
	releases.Cluster = version.Version{}
	return releases.Refusal() != ""
}

// dependsOnClusterVersion reports whether a finding rests on the version that the HostedCluster runs, as
// the refusal of a higher minor does. Such a refusal remains if the pool's present version is left out.
func (p *pool) dependsOnClusterVersion(rule string) bool {
	if rule != releaseRefused {
		return true // the other rules are about the skew from the cluster
	}
	releases := p.releases()
	releases.Completed = version.Version{}
	return releases.Refusal() != ""
}

// releaseExample returns an example in which a pool requests release, and its HostedCluster is at
// 4.18.10.
func releaseExample(release, base string) model.Example {
	return example(samplePool, base, "4.18.5", release)
}
