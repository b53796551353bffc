package pipeline_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
)

func side(t *testing.T, text string) *pipeline.Side {
	return &pipeline.Side{Extra: pipelinetest.Units(t, pipelinetest.Options(), text)}
}

func pool(name, spec string) string {
	return pipelinetest.Object(pipelinetest.Pool, "name: "+name, spec)
}

func TestOnlyPruneDeletesWhatTheInputLacks(t *testing.T) {
	const file = "-- pools.yaml --\n"
	gone := checks.Reference{GroupKind: pipelinetest.Pool, Namespace: "default", Name: "b"}
	for prune, want := range map[bool]apply.Action{false: apply.Absent, true: apply.Delete} {
		change, err := pipeline.Compare(side(t, file+pool("a", "")), side(t, file+pool("a", "")+pool("b", "")), pipeline.Mode{Prune: prune})
		require.NoError(t, err)
		require.Len(t, change.Scopes, 1)
		require.Equal(t, want, change.Scopes[0].Outcome(gone).Action)
		require.Equal(t, prune, change.Whole())
	}
}

func TestAChangeReachesTheUsersOfATemplate(t *testing.T) {
	kind := checks.GroupKind{Group: "infrastructure.cluster.x-k8s.io", Kind: "DockerMachineTemplate"}
	files := func(image string) string {
		return "-- pools.yaml --\n" + pipelinetest.Object(kind, "name: t", "image: "+image) +
			pool("user", "ref: {apiGroup: "+kind.Group+", kind: "+kind.Kind+", name: t}") + pool("other", "")
	}
	change, err := pipeline.Compare(side(t, files("two")), side(t, files("one")), pipeline.Mode{})
	require.NoError(t, err)
	for name, want := range map[string]bool{"user": true, "other": false} {
		require.Equal(t, want, change.Scopes[0].Reached(checks.Reference{GroupKind: pipelinetest.Pool, Namespace: "default", Name: name}), name)
	}
}
