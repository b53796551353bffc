package arrival

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/propagation"
)

func TestPredictedRolloutIsAwaited(t *testing.T) {
	// The ConfigMap is edited at 10:00.
	configMap := func(value string) *model.Object {
		return object(t, `{apiVersion: v1, kind: ConfigMap, data: {config: `+value+`}, metadata: {name: kernel, namespace: prod, managedFields: [
{manager: kustomize-controller, operation: Apply, apiVersion: v1, time: "2026-09-20T10:00:00Z", fieldsV1: {"f:data": {"f:config": {}}}}]}}`)
	}
	const (
		idle     = `{type: UpdatingConfig, status: "False", lastTransitionTime: "2026-09-20T09:00:00Z"}`
		updating = `{type: UpdatingConfig, status: "True", lastTransitionTime: "2026-09-20T09:50:00Z"}`
		finished = `{type: UpdatingConfig, status: "False", lastTransitionTime: "2026-09-20T10:20:00Z"}`
		repaired = idle + `, {type: ValidMachineConfig, status: "True", lastTransitionTime: "2026-09-20T10:00:00Z"}`
	)
	type cluster struct{ config, conditions, completedPayload string }

	for _, c := range []struct {
		name                            string
		polls                           []cluster
		uncertainVerdict, empty, paused bool
		wantAwaited                     bool
	}{
		{name: "the operator is down", polls: []cluster{{"old", idle, "a"}, {"new", idle, "a"}}, wantAwaited: true},
		{name: "the wait starts after the sync", polls: []cluster{{"new", idle, "a"}, {"new", idle, "a"}}, wantAwaited: true},
		{name: "another rollout ends before the sync", polls: []cluster{{"old", updating, "a"}, {"old", idle, "b"}, {"new", idle, "b"}}, wantAwaited: true},
		{name: "the rollout is running", polls: []cluster{{"new", updating, "a"}}},
		{name: "the wait starts after the rollout", polls: []cluster{{"new", finished, "b"}}},
		{name: "only the annotation changes", polls: []cluster{{"new", idle, "a"}, {"new", idle, "b"}}},
		{name: "a rejected edit is reverted", polls: []cluster{{"new", repaired, "a"}}},
		{name: "the pool may not roll", polls: []cluster{{"new", idle, "a"}}, uncertainVerdict: true},
		{name: "the pool has no machines", polls: []cluster{{"new", idle, "a"}}, empty: true},
		{name: "the pool is paused", polls: []cluster{{"new", idle, "a"}}, paused: true},
	} {
		t.Run(c.name, func(t *testing.T) {
			nodes := 2
			if c.empty {
				nodes = 0
			}
			nodePool := func(state cluster) *model.Object {
				return object(t, fmt.Sprintf(`{apiVersion: hypershift.openshift.io/v1beta1, kind: NodePool,
metadata: {name: web, namespace: prod, annotations: {hypershift.openshift.io/nodePoolCurrentConfigVersion: %s}},
spec: {pausedUntil: "%t"}, status: {replicas: %d, conditions: [%s]}}`, state.completedPayload, c.paused, nodes, state.conditions))
			}
			ref := nodePool(c.polls[0]).Reference()
			e := &edit{ref: configMap("old").Reference(), fields: changedFields(configMap("old"), configMap("new"))}
			f := NewFollower(&Plan{Pools: []*Pool{{Definition: ref, Kind: ref.Kind, edits: []*edit{e}, rolls: !c.uncertainVerdict}}}, History{})

			var got PoolArrival
			for _, state := range c.polls {
				pool := nodePool(state)
				snapshot := model.NewBuilder().Snapshot().With(pool).With(configMap(state.config))
				result, err := f.Follow(t.Context(), Input{
					Snapshot: snapshot, Now: time.Date(2026, 9, 20, 11, 0, 0, 0, time.UTC), Pools: []propagation.Pool{{Object: pool}},
					Fetch: func(context.Context, []model.Reference, map[model.GroupKind]string) (*model.Snapshot, error) {
						return snapshot, nil
					},
				})
				require.NoError(t, err)
				got = result.Pools[ref]
			}
			assert.Zero(t, got.Delay)
			assert.Equal(t, c.wantAwaited, got.RolloutDelay.Stage != propagation.Arrived)
		})
	}
}
