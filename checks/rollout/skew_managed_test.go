package rollout

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/rules"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// managedService is a Cluster with a managed control plane and one MachinePool.
func managedService(group, planeKind, plane, poolKind, machineVersion, pool string) []string {
	const core, infrastructure = "cluster.x-k8s.io/v1beta2", "infrastructure.cluster.x-k8s.io"
	group += ".cluster.x-k8s.io"
	return []string{
		model.ExampleObject(core, "Cluster", "prod", "spec: {controlPlaneRef: {apiGroup: "+group+", kind: "+planeKind+", name: prod}}\n"),
		model.ExampleObject(group+"/v1beta1", planeKind, "prod", plane+"\n"),
		model.ExampleObject(core, "MachinePool", "a", "spec: {clusterName: prod, replicas: 2, template: {spec: {clusterName: prod, "+machineVersion+
			"bootstrap: {dataSecretName: ''}, infrastructureRef: {apiGroup: "+infrastructure+", kind: "+poolKind+", name: a}}}}\n"),
		model.ExampleObject(infrastructure+"/v1beta1", poolKind, "a", "spec: "+pool+"\n"),
	}
}

func TestAKSAfterAnAutoUpgrade(t *testing.T) {
	const upgraded = "\nstatus: {autoUpgradeVersion: v1.33.2}"
	aks := func(plane, status, pool string) []string {
		return managedService("infrastructure", "AzureManagedControlPlane", "spec: {version: "+plane+", autoUpgradeProfile: {upgradeChannel: stable}}"+status,
			"AzureManagedMachinePool", "version: "+pool+", ", "{mode: System}")
	}
	base := aks("v1.32.6", upgraded, "v1.32.6")
	for name, test := range map[string]struct {
		rule          string
		changed, base []string
		want          string
	}{
		"the pool follows the channel": {"rollout/plain-skew", aks("v1.32.6", "", "v1.33.2"), base, "^$"},
		"the pool overtakes it":        {"rollout/plain-skew", aks("v1.32.6", "", "v1.34.0"), base, "^error"},
		"the base has no status":       {"rollout/plain-skew", aks("v1.32.6", "", "v1.33.2"), aks("v1.32.6", "", "v1.32.6"), "^warning .*upgrade channel"},
		"both catch up":                {"rollout/raised-together", aks("v1.33.2", "", "v1.33.2"), base, "^$"},
		"the next minor from there":    {"rollout/minor-skipped", aks("v1.34.0", "", "v1.32.6"), base, "^$"},
		"a version below the channel":  {rules.RefusedID, aks("v1.32.9", "", "v1.32.6"), base, "^error .*autoUpgradeVersion"},
		"the version of the channel":   {rules.RefusedID, aks("v1.33.2", "", "v1.32.6"), base, "^$"},
		"the version stays":            {rules.RefusedID, aks("v1.32.6", "", "v1.32.6"), base, "^$"},
	} {
		assert.Regexp(t, test.want, findingsOf(t, test.rule, test.changed, test.base), name)
	}
}
