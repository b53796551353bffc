package predict

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

const supportedSkew = "HyperShift versioning support: kubelets may be three minors behind"

// reportRelease is the check of a rule about the release. These rules share one judgement:
// each pool has at most one finding of them.
func reportRelease(id string) func(*Input, *model.Sink) {
	return eachPool(func(p *pool, out *model.Sink) {
		if f, ok := p.judgeRelease(); ok && f.Rule == id {
			out.Report(f)
		}
	})
}

// judgeRelease finds what is wrong with the release of the pool. A refusal
// includes the rest.
func (p *pool) judgeRelease() (model.Finding, bool) {
	d, known := p.distance()
	refusal := p.releases().Refusal()
	repairs := refusal != "" && p.clusterCatchesUp()
	switch {
	case repairs && image(p.old) == image(p.object):
		return model.Finding{}, false
	case refusal != "":
		return p.aboutRelease(releaseRefused, model.Error, "%s: the operator stops reconciling the pool until the release is reverted%s", refusal, p.wayOut()), true
	case !known:
		return model.Finding{}, false
	case d.above:
		return p.aboutRelease(aboveCluster, model.Error, "the NodePool's release %s is newer than its HostedCluster's %s: the operator reports SupportedVersionSkew False but continues", d.pool, d.where()), true
	case d.behind > version.MaxSkew:
		return p.aboutRelease(tooFarBehind, model.Error, "the NodePool's release %s is %d minors behind its HostedCluster's %s (the limit is %d): the operator reports SupportedVersionSkew False but continues", d.pool, d.behind, d.where(), version.MaxSkew), true
	case d.behind == version.MaxSkew:
		return p.aboutRelease(littleHeadroom, model.Warning, "the NodePool's release %s is %d minors behind its HostedCluster's %s: the next minor upgrade of the HostedCluster leaves it unsupported", d.pool, d.behind, d.where()), true
	case d.behind == version.MaxSkew-1:
		return p.aboutRelease(littleHeadroom, model.Info, "the NodePool's release %s is %d minors behind its HostedCluster's %s: one more minor upgrade of the HostedCluster is supported", d.pool, d.behind, d.where()), true
	}
	return model.Finding{}, false
}

// releases are what the operator compares.
func (p *pool) releases() nodepool.Releases {
	return nodepool.Releases{
		Wanted: nodepool.Version(p.version.Value), Completed: p.completed, Cluster: p.cluster.version,
		Oldest: p.oldest, Newest: p.newest, HostedCluster: p.cluster.validating(),
	}
}

// wayOut: a HostedCluster that this change upgrades ends the refusal itself.
func (p *pool) wayOut() string {
	if next := p.cluster.next; !next.IsZero() && nodepool.Minor(next) >= nodepool.Minor(nodepool.Version(p.version.Value)) {
		return ", or until the HostedCluster has completed its upgrade to " + next.String()
	}
	return ""
}

// aboutRelease is a finding about the release image of the pool, with the
// versions that it rests on and only manifests tell.
func (p *pool) aboutRelease(rule string, severity model.Severity, format string, args ...any) model.Finding {
	f := p.finding(p.object.Get("spec", "release", "image"), format, args...)
	f.Rule = rule
	f.Severity = severity
	byCompleted := p.releases()
	byCluster := p.releases()
	byCompleted.Cluster = version.Version{}
	byCluster.Completed = version.Version{}
	refused := rule == releaseRefused
	if refused {
		f.Fix = &model.Fix{Description: "revert the release, or set annotation " + nodepool.AnnotationSkipValidation + " on the HostedCluster to skip the validation"}
	}

	refusedByCompleted := refused && byCompleted.Refusal() != ""
	restsOnCluster := !refused || byCluster.Refusal() != ""
	switch {
	case p.completedAssumed && refusedByCompleted:
		f.Assumed = true
		f.Message += " (the version that the NodePool runs is assumed from its release image in the base)"
	case p.cluster.assumed && restsOnCluster:
		f.Assumed = true
		f.Message += " (the version of the HostedCluster is assumed from its release image)"
	}
	return f
}

// releaseExample wants a release for a pool below a HostedCluster at 4.18.10.
func releaseExample(release, base string) model.Example {
	return example(samplePool, base, "4.18.5", release)
}
