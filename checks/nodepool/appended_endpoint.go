package nodepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
)

// AppendedEndpoint detects an operator upgrade that added the API endpoint to the hash formula, without
// any change of configuration. It returns the endpoint that, when appended to the hashed text, turns
// the rollout hash of the last completion (the baseline) into the current one.
func (p *Pool) AppendedEndpoint() (string, bool) {
	baseline, hasBaseline := payload.ParseHash(p.Hashes.RolloutBaseline.Value)
	wanted, hasWanted := payload.ParseHash(p.Hashes.RolloutWithoutVersion.Value)
	hasBoth := hasBaseline && hasWanted
	if !hasBoth || baseline == wanted {
		return "", false
	}

	var cluster model.Value // without a HostedCluster, the defaults
	if p.HostedCluster != nil {
		cluster = p.HostedCluster.Value
	}

	for _, endpoint := range hosted.HashedEndpoints(hosted.EndpointOf(cluster)) {
		if baseline.Append(endpoint) == wanted {
			return endpoint, true
		}
	}
	return "", false
}
