package evaluate_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/poolplan"
)

func TestAPoolInTwoTargets(t *testing.T) {
	remote := func(name, path, secret string) string {
		return kustomization(name, path, "kubeConfig: {secretRef: {name: "+secret+"}}")
	}
	pools := plainCluster + web + nodePool
	delivered := func(second string) string {
		return file("flux/sync.yaml", gitRepository+kustomization("pools", "pools", "")+second) + file("pools/all.yaml", pools)
	}
	rolled := func(files string) sides { return replacing(files, "image-1", "image-2", "4.19.1", "4.19.2") }
	copied := delivered(remote("pivot", "copy", "shop-kubeconfig")) + file("copy/all.yaml", pools)
	for name, c := range map[string]struct {
		change sides
		listed int
	}{
		"counts once if one is a Cluster that manages itself": {rolled(delivered(remote("pivot", "pools", "shop-kubeconfig"))), 1},
		"counts twice if that is another cluster":             {rolled(delivered(remote("other", "pools", "blog-kubeconfig"))), 2},
		"counts twice if the Secret is not the Cluster's own": {rolled(delivered(remote("other", "pools", "shop"))), 2},
		"counts twice if each has its own manifest":           {sides{copied, rolled(rolled(copied).after).after}, 2},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			change := revisions(t, c.change)
			result, err := evaluate.Run(change, gateOptions(limits(gate.Limits{NoRollout: true, MaxMachines: new(6)})))
			require.NoError(t, err)
			assert.Len(t, result.Rollouts, c.listed, outline(result))
			assert.Len(t, result.NodePools, c.listed)
			assert.Equal(t, c.listed == 2, holds(errorsOf(result), "the change rolls 12 machines"), "--max-machines holds for the sum")
			assert.Equal(t, 4, result.Gate.Unapproved, "each target needs its approvals")
		})
	}
}

func TestAPoolInAnEnvironmentAndOutsideOfAll(t *testing.T) {
	environment := func(name string) string {
		folder := "clusters/" + name
		return file(folder+"/flux-system/sync.yaml", gitRepository+kustomization("flux-system", folder, "")) + file(folder+"/pools.yaml", kustomization("pools", "pools", ""))
	}
	pools := file("pools/all.yaml", web)
	for name, c := range map[string]struct {
		units  string
		listed int
	}{
		"two environments count twice":              {environment("east") + environment("west"), 2},
		"a unit outside of both adds no third copy": {environment("east") + environment("west") + file("sync.yaml", gitRepository+kustomization("spare", "pools", "")), 2},
		"it does if it delivers other content":      {environment("east") + environment("west") + file("sync.yaml", gitRepository+kustomization("spare", "pools", "commonMetadata: {labels: {team: red}}")), 3},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			result, err := evaluate.Run(revisions(t, replacing(c.units+pools, "image-1", "image-2")), gateOptions())
			require.NoError(t, err)
			assert.Len(t, result.Rollouts, c.listed, outline(result))
		})
	}
}

func TestATopologyInTwoTargetsHasOnePlan(t *testing.T) {
	cluster := file("pools/all.yaml", topologyCluster)
	for _, c := range []struct{ name, units string }{
		{
			name: "the Cluster manages itself",
			units: file("flux/sync.yaml", gitRepository+kustomization("pools", "pools", "")+
				kustomization("pivot", "pools", "kubeConfig: {secretRef: {name: blog-kubeconfig}}")),
		},
		{
			name: "a unit outside of the environments applies it too",
			units: file("clusters/east/flux-system/sync.yaml", gitRepository+kustomization("flux-system", "clusters/east", "")) +
				file("clusters/east/pools.yaml", kustomization("pools", "pools", "")) +
				file("clusters/west/flux-system/sync.yaml", gitRepository+kustomization("flux-system", "clusters/west", "")) +
				file("sync.yaml", gitRepository+kustomization("spare", "pools", "")),
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			result, err := evaluate.Run(revisions(t, replacing(c.units+cluster, "v1.33.4", "v1.34.1")), gateOptions())
			require.NoError(t, err)
			assert.Len(t, result.Clusters, 1)
			require.Len(t, result.Plan, 2, "the control plane and the pool")
			for _, row := range result.Plan {
				assert.Equal(t, poolplan.VersionChange{From: "v1.33.4", To: "v1.34.1", Changes: true}, row.Version)
			}
		})
	}
}
