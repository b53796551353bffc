package flux

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// chartVersion is what is known of the version that Flux gives a chart.
//
// Flux may append build metadata to the version in Chart.yaml. That matters if a template prints it:
//
//	name: workers-{{ .Chart.Version | sha256sum | trunc 8 }}
//
// With reconcileStrategy: Revision, this machine template gets another name with every commit, which
// rolls its pool. The suffix cannot be computed here, so the fields that depend on it are marked as unknown.
type chartVersion struct {
	// exact is the whole version, if a preflight has read it from the cluster.
	exact  string
	suffix versionSuffix
	// helmChartDigest is set for generationSuffix, and changes when the generation does.
	helmChartDigest string
}

// versionSuffix says what Flux appends to the version.
type versionSuffix int

const (
	noSuffix versionSuffix = iota
	// commitSuffix is the git commit, for reconcileStrategy: Revision.
	commitSuffix
	// artifactSuffix is the digest of the artifact, if the release refers directly to an OCIRepository.
	artifactSuffix
	// generationSuffix is metadata.generation of a HelmChart that has valuesFiles.
	generationSuffix
)

func (s chartSource) version(g *render.Graph) chartVersion {
	isPackagedByFlux := g.Live != nil && !s.isGit() // a preflight gets a published chart from the cluster
	switch {
	case s.isPackagedPerRevision():
		return chartVersion{suffix: commitSuffix}
	case s.directKind == "OCIRepository":
		return chartVersion{suffix: artifactSuffix}
	case len(s.valuesFiles()) > 0 && !isPackagedByFlux:
		return chartVersion{suffix: generationSuffix, helmChartDigest: s.helmChartDigest()}
	}
	return chartVersion{suffix: noSuffix}
}

// isPackagedPerRevision reports whether Flux packages the chart again for every commit.
func (s chartSource) isPackagedPerRevision() bool {
	return s.isGit() && s.chartSpec.Find("reconcileStrategy").Text() == "Revision"
}

// helmChartDigest covers the whole spec of the HelmChart, since any edit of that raises its generation.
func (s chartSource) helmChartDigest() string {
	return manifest.Hash(manifest.Canonical(s.chartSpec, "interval"), s.interval)
}

// unknownSuffix returns the mark for the fields that print the version, or false if the whole version is
// known. The mark's Token changes whenever the suffix would.
func (v chartVersion) unknownSuffix(state *render.StepState, c *helm.Chart) (mark render.Opaque, isUnknown bool) {
	if v.exact != "" {
		return render.Opaque{}, false
	}

	switch v.suffix {
	case commitSuffix:
		return render.Opaque{
			Token:  state.ChangeDigest(),
			Random: true,
			Reason: versionFollowsCommit,
		}, true
	case artifactSuffix:
		return render.Opaque{
			Token:  manifest.Hash("digest", c.Digest()),
			Reason: versionHasDigest,
		}, true
	case generationSuffix:
		return render.Opaque{
			Token:  manifest.Hash("generation", v.helmChartDigest, c.Version()),
			Reason: versionHasGeneration,
		}, true
	default:
		return render.Opaque{}, false
	}
}
