package explain_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
)

func TestRowsOfSecretsAgreeWithTheHeadline(t *testing.T) {
	summary := secretstate.Summary{Outcome: secretstate.KeptForNow, Payload: "d19f3a58"}

	assert.Equal(t, "kept for now", explain.FateText(summary, nodepool.Verdict{Hash: "d19f3a58", Fate: nodepool.UnknownFate}))
	assert.Equal(t, "unknown", explain.FateText(summary, nodepool.Verdict{Hash: "6e02b7c4", Fate: nodepool.UnknownFate}))
}
