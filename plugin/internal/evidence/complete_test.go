package evidence

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// released are the ids that failed --require-complete in aba6c137. The list must not grow.
var released = strings.Fields(`
	ambiguous base bootstrap-kind class-assumed class-kubernetes-versions class-missing cluster-api-version cluster-class
	cluster-stability cluster-state command conditions control-plane-version control-planes controllers crd-serves-pin current-hash
	embedded empty-input external-patches feature-gate-state hosted-cluster input internal-error inventory live-read
	machine-pool-kubelets machine-pools machine-sets machines missing-shard opaque-value patched payloads persisted-is-live
	placeholder plan pool-cluster pool-machines pool-machinesets pool-origins provider provider-newer-major reference release-version
	remote-source removed rollout-base rollout-hash running-worker-version schema secrets server-dry-run snapshot-checksums
	snapshot-fields template-missing topology unaccounted unknown-function unknown-resource unknown-value unreachable-context
	unreadable-file upgrade-plan-extension workload
`)

// required are the newer ids that fail it. Each is the gap of a verdict, or of a check that the
// user asked for. Any other would break scripts that passed before.
var required = []string{
	"kubernetes-version",                 // it failed in a849c227
	"template-added", "chart-and-values", // a verdict
	"workload-cluster",                            // --workload
	"explain-check", "lint-check", "render-check", // --checks
}

func TestEveryKindIsClassified(t *testing.T) {
	for _, kind := range Kinds() {
		fails := slices.Contains(released, kind.ID) || slices.Contains(required, kind.ID)
		if fails {
			assert.False(t, kind.Optional, "%s must fail --require-complete", kind.ID)
		} else {
			assert.True(t, kind.Optional, "%s is new: set Optional in kinds.go, unless it belongs in the list required", kind.ID)
		}
	}
}

func TestIncomplete(t *testing.T) {
	optional := model.NotEvaluated{ID: "capacity"}

	assert.False(t, Incomplete(nil))
	assert.False(t, Incomplete([]model.NotEvaluated{optional}))
	assert.True(t, Incomplete([]model.NotEvaluated{optional, {ID: "template-missing"}}))
	assert.True(t, Incomplete([]model.NotEvaluated{{ID: "from-a-newer-release"}}))
}
