package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// giantSwarmReleaseLabel names the release that the operators of Giant Swarm's older platforms install in a Cluster.
const giantSwarmReleaseLabel = "release.giantswarm.io/version"

// releaseLabelHazard says how a new label of a Cluster may replace its machines, and returns that label's key.
func releaseLabelHazard(c *objectChange) (hazard string, labels []string) {
	setsRelease := func(f field) bool {
		key, isLabel := f.labelKey()
		return isLabel && key == giantSwarmReleaseLabel && f.new.Exists()
	}
	if c.object().GroupKind() != model.ClusterKind || c.mayEqualStored() || !slices.ContainsFunc(c.fields, setsRelease) {
		return "", nil
	}
	return "the label " + giantSwarmReleaseLabel + " changes, and it is unknown whether Giant Swarm's operators replace machines for that release",
		[]string{giantSwarmReleaseLabel}
}
