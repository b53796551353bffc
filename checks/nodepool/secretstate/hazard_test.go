package secretstate

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
)

func TestHazardGivesAdviceInsteadOfAState(t *testing.T) {
	hazard := Hazard([]nodepool.State{nodepool.ManagementDrift, nodepool.CompletedDrift})
	assert.Contains(t, hazard, "do not leave a rollout stuck or paused")
	assert.NotContains(t, hazard, "CompletedDrift")

	assert.Empty(t, Hazard([]nodepool.State{nodepool.Rolling, nodepool.WillRoll}))
}
