package hooks

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestAnUnlistedPoolOfARemovedCluster(t *testing.T) {
	const hyperShift = "apiVersion: hypershift.openshift.io/v1beta1"
	parse := func(text string) *model.Object {
		return pipelinetest.Options().Parse("live.yaml", []byte(text), 1).Objects[0]
	}
	for name, row := range map[string]struct {
		onCluster, onPool        string
		inDeletedChild           bool
		wantDeleted, wantCommand bool
	}{
		"goes with a pruned cluster":     {onPool: "Prune=false", wantDeleted: true},
		"stays with a protected cluster": {onCluster: "Prune=false", wantCommand: true},
		"is handed over":                 {onCluster: "Prune=false", onPool: "Prune=false"},
		"Delete=false stops no pruning":  {onCluster: "Delete=false", wantDeleted: true},
		"Prune=false stops no deletion":  {onCluster: "Prune=false", inDeletedChild: true, wantDeleted: true},
		"is handed over by a child":      {onCluster: "Delete=false", onPool: "Delete=false", inDeletedChild: true},
	} {
		t.Run(name, func(t *testing.T) {
			cluster := parse(hyperShift + `
kind: HostedCluster
metadata: {name: shop, namespace: hosted, annotations: {argocd.argoproj.io/sync-options: "` + row.onCluster + `"}}`)
			pool := parse(hyperShift + `
kind: NodePool
metadata:
  name: web
  namespace: hosted
  ownerReferences: [{` + hyperShift + `, kind: HostedCluster, name: shop}]
  annotations:
    argocd.argoproj.io/tracking-id: "a:hypershift.openshift.io/NodePool:hosted/web"
    argocd.argoproj.io/sync-options: "` + row.onPool + `"`)
			removed := []model.Reference{cluster.Reference()}
			app := &inventoryOwner{Object: parse("apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: a}"), inventory: removed}
			if row.inDeletedChild {
				app.parent = new(inventoryOwner)
			}

			plan := &Plan{owners: []*inventoryOwner{app}}
			got := plan.findUnlistedPools(app, []*model.Object{cluster, pool}, model.NewBuilder().Snapshot(), removed)
			if row.wantDeleted {
				assert.Equal(t, unlistedPools{ofRemovedClusters: []model.Reference{pool.Reference()}}, got)
				return
			}
			require.Equal(t, unlistedPools{leftRunning: []*model.Object{pool}}, got)
			assert.Equal(t, row.wantCommand, strings.Contains(app.leftRunningNote(pool), "kubectl delete"))
		})
	}
}
