package rollout

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestAnUnknownArgumentIsAWarningAtItsLine(t *testing.T) {
	misspelled := func(release string) *model.Snapshot {
		return snapshot(t, sample.ControlPlane{Version: release, Config: kubeletFlag("joinConfiguration", "max-pod")}.YAML())
	}
	found := ofRule("rollout/unknown-argument", Input{New: misspelled("v1.33.4"), Base: snapshot(t), Whole: true})
	require.Len(t, found, 1)
	assert.Equal(t, model.Warning, found[0].Severity)
	assert.Equal(t, "spec.kubeadmConfigSpec.joinConfiguration.nodeRegistration.kubeletExtraArgs[0].name", found[0].Field)
	assert.Contains(t, found[0].Message, "write max-pods")

	assert.Empty(t, ofRule("rollout/unknown-argument", Input{New: misspelled("v1.25.4")}), "before the tables")
}
