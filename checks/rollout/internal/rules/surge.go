package rules

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// surgeStrategy is the order in which a pool replaces a machine.
type surgeStrategy struct {
	// createsFirst is true if no old machine is deleted before a new one is ready.
	createsFirst bool
	// alternative is how to delete first, or why that is not possible.
	alternative string
}

// quorumSize is the least size at which a control plane survives deleting a machine first.
const quorumSize = 3

func surgeStrategyOf(p compare.Pool, size int) (_ surgeStrategy, known bool) {
	owner := p.After().Owner
	createsFirst := poolspec.DecodedStrategy(owner.Kind, owner.Field).Unavailable(size) == 0
	if owner.Kind == model.MachineDeploymentKind.Kind {
		return surgeStrategy{createsFirst: createsFirst, alternative: "if you set maxSurge: 0 and maxUnavailable: 1, the rollout would delete an old machine first and need no spare"}, true
	}

	surge, described := provider.SurgeOf(owner.Kind)
	switch {
	case !described:
		return surgeStrategy{}, false
	case surge.Setting() == "":
		return surgeStrategy{createsFirst: true, alternative: "a " + owner.Kind + " cannot delete an old machine first"}, true
	case size < quorumSize:
		return surgeStrategy{createsFirst: true, alternative: "if you set " + surge.Setting() + ", the rollout would need no spare, but that setting requires at least 3 replicas"}, true
	}
	return surgeStrategy{createsFirst: createsFirst, alternative: "if you set " + surge.Setting() + ", the rollout would delete an old machine first and need no spare"}, true
}
