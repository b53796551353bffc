package arrival

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/propagation"
)

// The timelines of pools with their own manifests are in plugin/e2e/explain.
func TestAnUpdateBeforeTheTopologyPassesTheVersionOnDoesNotCount(t *testing.T) {
	synced := time.Date(2026, 9, 20, 10, 0, 0, 0, time.UTC)
	atRest := instanceRecord{version: "v1.32.0", instances: []string{"a", "b"}}
	r := instanceRollout{state: instancesAreOld, before: atRest, previous: atRest}

	resized := instanceRecord{version: "v1.32.0", instances: []string{"a", "b", "c"}, updatedAt: synced.Add(5 * time.Minute)}
	r.observe(resized, synced.Add(5*time.Minute))

	upgraded := resized
	upgraded.version = "v1.33.0"
	r.observe(upgraded, synced.Add(20*time.Minute))
	assert.Equal(t, instancesAreOld, r.state)

	upgraded.isUpdating = true
	r.observe(upgraded, synced.Add(21*time.Minute))
	assert.Equal(t, instancesRolled, r.state)
}

// The change is synced at 10:00, the topology writes the MachinePool at 10:20, and the command starts at 11:00.
func TestALateStartAwaitsTheRolloutOfATopology(t *testing.T) {
	applied := func(kind, spec, fields string) *model.Object {
		return object(t, `{apiVersion: cluster.x-k8s.io/v1beta2, kind: `+kind+`, spec: `+spec+`, metadata: {name: shop, namespace: prod, managedFields: [
{manager: kustomize-controller, operation: Apply, apiVersion: cluster.x-k8s.io/v1beta2, time: "2026-09-20T10:00:00Z", fieldsV1: {"f:spec": `+fields+`}}]}}`)
	}
	cluster := func(version string) *model.Object {
		return applied("Cluster", `{topology: {version: `+version+`, workers: {machinePools: [{name: web}]}}}`, `{"f:topology": {"f:version": {}}}`)
	}
	class := func(template string) *model.Object {
		return applied("ClusterClass", `{workers: {machinePools: [{class: aks, infrastructure: {templateRef: {name: `+template+`}}}]}}`, `{"f:workers": {"f:machinePools": {}}}`)
	}

	for _, c := range []struct {
		name          string
		before, after *model.Object
		lastUpdate    string
		wantAwaited   bool
	}{
		{name: "the pool was resized during the upgrade of the control plane", before: cluster("v1.32.0"), after: cluster("v1.33.0"), lastUpdate: "10:05", wantAwaited: true},
		{name: "the pool was upgraded", before: cluster("v1.32.0"), after: cluster("v1.33.0"), lastUpdate: "10:40"},
		{name: "the provider ignores a new template of the class", before: class("old"), after: class("new"), lastUpdate: "09:00", wantAwaited: true},
		{name: "the pool has the new template of the class", before: class("old"), after: class("new"), lastUpdate: "10:40"},
	} {
		t.Run(c.name, func(t *testing.T) {
			pool := object(t, `{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachinePool,
metadata: {name: shop-web, namespace: prod, labels: {topology.cluster.x-k8s.io/owned: "", topology.cluster.x-k8s.io/pool-name: web}, managedFields: [
  {manager: capi-topology, operation: Apply, time: "2026-09-20T10:20:00Z", fieldsV1: {"f:spec": {"f:template": {"f:spec": {"f:version": {}}}}}}]},
spec: {providerIDList: [a, b], template: {spec: {version: v1.33.0, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AzureManagedMachinePool, name: shop-web}}}},
status: {replicas: 2, conditions: [{type: InfrastructureReady, status: "True", lastTransitionTime: "2026-09-20T`+c.lastUpdate+`:00Z"}]}}`)
			definition := cluster("v1.33.0")
			e := &edit{ref: c.after.Reference(), fields: changedFields(c.before, c.after)}
			planned := &Pool{Definition: definition.Reference(), Cluster: definition.Reference(), Kind: "MachinePool", Entry: "web", edits: []*edit{e}, rolls: true}
			snapshot := model.NewBuilder().Snapshot().With(pool, definition, class("new"))

			result, err := NewFollower(&Plan{Pools: []*Pool{planned}}, History{}).Follow(t.Context(), Input{
				Snapshot: snapshot, Now: time.Date(2026, 9, 20, 11, 0, 0, 0, time.UTC),
				Pools: []propagation.Pool{{Object: pool, Cluster: "shop", MayUpgradeUnseen: true}},
				Fetch: func(context.Context, []model.Reference, map[model.GroupKind]string) (*model.Snapshot, error) {
					return snapshot, nil
				},
			})
			require.NoError(t, err)
			got := result.Pools[pool.Reference()]
			assert.Zero(t, got.Delay)
			assert.True(t, got.RolloutIsFollowed)
			assert.Equal(t, c.wantAwaited, got.RolloutDelay.Stage != propagation.Arrived)
		})
	}
}

// The provider lists the instances when it stops waiting for EKS, which may still roll the update back.
func TestAListBesideAnErrorDoesNotEndTheUpdateOfANodeGroup(t *testing.T) {
	synced := time.Date(2026, 9, 20, 10, 0, 0, 0, time.UTC)
	record := instanceRecord{group: model.Reference{GroupKind: model.GroupKind{Kind: "AWSManagedMachinePool"}}, listedAt: synced.Add(30 * time.Minute)}
	assert.Equal(t, instancesRolled, record.stateSince(synced, false))

	record.fails = true
	assert.Equal(t, instancesAreOld, record.stateSince(synced, false))
	assert.Equal(t, instancesAreOld, record.stateSince(synced, true))
}
