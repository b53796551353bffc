package snapshot_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/snapshot"
)

// Opening a snapshot fails, or invents no object.
func FuzzOpen(f *testing.F) {
	pool := pipelinetest.Object(pipelinetest.Pool, "name: a", "replicas: 1")
	f.Add(pipelinetest.Object(pipelinetest.Pool, `name: a, annotations: {rollout-pin.dev/snapshot-format: "2"}`, "replicas: 2"), pool)
	f.Add(pool, "")
	parse := pipelinetest.Options().Parse
	read := func(text string) *model.Snapshot {
		return model.NewBuilder().Snapshot().With(parse("a.yaml", []byte(text), 1).Objects...)
	}
	f.Fuzz(func(t *testing.T, input, base string) {
		opened, err := snapshot.Open(read(input), read(base))
		if err == nil {
			require.LessOrEqual(t, opened.Objects.Objects(), read(input).Objects())
		}
	})
}
