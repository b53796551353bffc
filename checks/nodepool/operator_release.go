package nodepool

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"

// FirstReleaseWithRolloutHash is the first release of the HyperShift operator that is of generation C.
const FirstReleaseWithRolloutHash = "v0.1.87"

// GenerationOfRelease returns the generation of a release of the HyperShift operator. It is unknown for the
// build of a product such as the multicluster engine, whose numbers do not begin with v0.
func GenerationOfRelease(release version.Version) Generation {
	switch {
	case release.IsZero() || release.Major() != 0:
		return GenerationUnknown
	case version.Older(release, version.ParseOrZero(FirstReleaseWithRolloutHash), version.CoreOnly):
		return GenerationA
	}
	return GenerationC
}
