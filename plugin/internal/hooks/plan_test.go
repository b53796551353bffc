package hooks

import (
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/cli-runtime/pkg/genericclioptions"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

func TestPrunedInfrastructureIsRead(t *testing.T) {
	group := model.Reference{GroupKind: model.GroupKind{Group: "infrastructure.cluster.x-k8s.io", Kind: "AWSMachinePool"}, Namespace: "fleet", Name: "batch"}
	server := fakekube.New(t)
	server.Kinds = append(server.Kinds, fakekube.Kind{Group: group.Group, Version: "v1beta2", Resource: "awsmachinepools", Kind: group.Kind})
	server.Add(t, "{apiVersion: "+group.Group+"/v1beta2, kind: AWSMachinePool, metadata: {name: batch, namespace: fleet}}")
	flags, kubeconfig := genericclioptions.NewConfigFlags(true), server.Kubeconfig(t, "fleet", "hub")
	flags.KubeConfig = &kubeconfig
	cluster, err := source.NewCluster(flags, "hub")
	require.NoError(t, err)

	plan := &Plan{owners: []*inventoryOwner{{Object: new(model.Object), inventory: []model.Reference{group}}}}
	found, err := plan.prunableObjects(t.Context(), cluster, model.NewBuilder().Snapshot(), inventory.Settings{})
	require.NoError(t, err)
	require.Len(t, found.Objects, 1)
	require.Equal(t, group, found.Objects[0].Reference())
}
