package nodepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// anyNodeHasEffectivePayload reports whether a node proves that the ignition server has served the payload
// whose Secrets the operator maintains. During a rollout, the ready nodes may all have the previous one.
func anyNodeHasEffectivePayload(p *Pool) bool {
	rollout := p.Rollout
	if completed := p.Hashes.Completed; !completed.Set() || completed.Is(p.EffectiveHash) {
		return conditions.HasReadyNodes(p.Object, rollout.Desired, rollout.Available)
	}

	userData := SecretName(UserDataSecret, p.Name, p.EffectiveHash)
	switch {
	case slices.ContainsFunc(p.Machines, func(m *Machine) bool { return m.Node != "" && m.Reference == userData }):
		return true
	case p.Hashes.Deployed.Set() && !p.Hashes.Deployed.Is(p.EffectiveHash):
		return false // the counters below describe the rollout of another payload
	case rollout.Complete == Yes:
		return true
	case p.UpgradeType == "InPlace":
		_, updated, _ := p.inPlaceProgress()
		return updated > 0
	case rollout.Available == nil || !bothCounted(rollout.Total, rollout.Updated):
		return false
	}
	// If 3 machines are available and only 2 are outdated, an updated one has booted.
	outdated := *rollout.Total - *rollout.Updated
	return *rollout.Available > outdated
}
