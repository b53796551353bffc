package rollout

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
)

// notShown stands for a value that a cause hides.
const notShown = "(changed)"

func TestCausesInWords(t *testing.T) {
	for want, c := range map[string]Cause{
		"a v1 -> v2":          {From: "v1", To: "v2"},
		"a set to v2":         {To: "v2"},
		"a removed":           {From: "v1"},
		"a set":               {To: notShown},
		"a changed":           {From: notShown, To: notShown},
		"a v1 -> " + notShown: {From: "v1", To: notShown},
	} {
		c.Path = "a"
		assert.Equal(t, want, c.String())
	}
}

func TestRemovedOwnersOfMachines(t *testing.T) {
	const template = "apiVersion: controlplane.cluster.x-k8s.io/v1beta2\nkind: KubeadmControlPlaneTemplate\nmetadata: {name: a, namespace: default}\n"
	gone := Removed(snapshot(t), snapshot(t, sample.ControlPlane{}.YAML(), sample.Workers{}.YAML(), template, sample.MachineTemplate("a", "b")))
	var kinds []string
	for _, o := range gone {
		kinds = append(kinds, o.Kind)
	}
	assert.ElementsMatch(t, []string{"KubeadmControlPlane", "MachineDeployment"}, kinds)
}

func TestRemovedControlPlanesOfAnyProvider(t *testing.T) {
	for _, c := range []struct {
		group, kind string
		want        int
	}{
		{"infrastructure.cluster.x-k8s.io", "AzureManagedControlPlane", 1},
		{"infrastructure.cluster.x-k8s.io", "GCPManagedControlPlane", 1},
		{"controlplane.example.com", "CustomControlPlane", 1},
		{"hypershift.openshift.io", "HostedControlPlane", 0},
		{"maistra.io", "ServiceMeshControlPlane", 0},
	} {
		base := snapshot(t, "apiVersion: "+c.group+"/v1beta1\nkind: "+c.kind+"\nmetadata: {name: shop, namespace: prod}\n")
		assert.Len(t, Removed(snapshot(t), base), c.want, c.kind)
	}
}

func TestLabels(t *testing.T) {
	for want, r := range map[string]Rollout{
		"md-0": {Kind: "MachineDeployment", Name: "prod-md-0", Pool: "md-0"}, "prod-md-0": {Kind: "MachineDeployment", Name: "prod-md-0"},
		"control plane": {Kind: "KubeadmControlPlane", Cluster: "prod", Name: "prod-cp"}, "prod-cp": {Kind: "KubeadmControlPlane", Name: "prod-cp"},
	} {
		assert.Equal(t, want, r.Label())
	}
}
