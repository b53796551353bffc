package check

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestPreflightGatesAScaleToZero(t *testing.T) {
	emptied := strings.Replace(hookPool, "replicas: 3", "replicas: 0", 1)
	require.NotEqual(t, hookPool, emptied)
	scene := newHookScene(t, emptied)

	for _, tool := range []string{"flux", "argocd"} {
		t.Run(tool, func(t *testing.T) {
			gated := scene.run(t, tool, "pools")
			assert.Equal(t, 1, gated.Code, gated.Stdout)
			assert.Contains(t, gated.Stdout, "rollout/not-allowed")
			assert.Regexp(t, `approve .*MachineDeployment/prod/web@[0-9a-f]{32}`, gated.Stdout)

			switchedOff := scene.run(t, tool, "pools", "--gate-scale-down=false")
			assert.Zero(t, switchedOff.Code, switchedOff.Stdout)
			assert.Contains(t, switchedOff.Stdout, "rollout/scale-down")
		})
	}
}

// The Job cannot tell whether these objects are new, so it would block every sync.
func TestObjectsThatAJobDoesNotReadBlockNoSync(t *testing.T) {
	for name, manifest := range map[string]string{
		"MachineConfig":  "{apiVersion: machineconfiguration.openshift.io/v1, kind: MachineConfig, metadata: {name: chrony}, spec: {kernelType: realtime}}\n",
		"ClusterCurator": "{apiVersion: cluster.open-cluster-management.io/v1beta1, kind: ClusterCurator, metadata: {name: east, namespace: prod}, spec: {desiredCuration: upgrade}}\n",
		"EC2NodeClass":   "{apiVersion: karpenter.k8s.aws/v1, kind: EC2NodeClass, metadata: {name: general}, spec: {role: nodes}}\n",
		"provider":       "{apiVersion: operator.cluster.x-k8s.io/v1alpha2, kind: InfrastructureProvider, metadata: {name: docker, namespace: prod}, spec: {version: v1.99.0}}\n",
	} {
		scene := newHookScene(t, hookPool, manifest)
		for _, tool := range []string{"flux", "argocd"} {
			t.Run(name+" under "+tool, func(t *testing.T) {
				got := scene.run(t, tool, "pools")
				assert.Zero(t, got.Code, got.Stdout+got.Stderr)
			})
		}
	}
}

func TestAFluxJobNamesTheLimitsThatItLacks(t *testing.T) {
	scene := newHookScene(t, hookPool+"-- .rollout-pin.yaml --\nmaxMachines: 2\n")

	older := scene.run(t, "flux", "pools", "--require-complete")
	assert.Zero(t, older.Code, older.Stdout)
	assert.Contains(t, older.Stdout, "Warning: the Job does not enforce the setting maxMachines")
	assert.NotContains(t, scene.run(t, "flux", "pools", "--max-machines=2").Stdout, "maxMachines")
}

// A refused read needs another role, which no flag of the Job can give it.
func TestARefusedReadIsNoReasonToAdviseAFlagOfTheJob(t *testing.T) {
	scene := newHookScene(t, hookPool, hookTemplate)
	scene.faults.Store("/apis/infrastructure.cluster.x-k8s.io/v1beta1/namespaces/prod/dockermachinetemplates/web", replying(http.StatusForbidden, ""))

	for _, tool := range []string{"flux", "argocd"} {
		t.Run(tool, func(t *testing.T) {
			got := scene.run(t, tool, "pools")
			assert.Equal(t, 1, got.Code, got.Stdout+got.Stderr)
			assert.Contains(t, got.Stdout, "dockermachinetemplates")
			assert.NotContains(t, got.Stdout, "To give this Job a flag")
		})
	}
}

func TestEncryptedValuesAreInTheJSONReportOfAFluxJob(t *testing.T) {
	scene := newHookScene(t, `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: nested, namespace: flux-system}
spec:
  path: ./nested
  sourceRef: {kind: GitRepository, name: fleet}
  postBuild: {substituteFrom: [{kind: Secret, name: variables, optional: true}]}
---
apiVersion: v1
kind: Secret
metadata: {name: variables, namespace: flux-system}
stringData: {VERSION: "ENC[AES256_GCM,data:AAAA,iv:AAAA,tag:AAAA,type:str]"}
-- nested/web.yaml --
`+hookPool)

	got := scene.run(t, "flux", "pools", "-o", "json", "--require-complete")
	assert.Zero(t, got.Code, got.Stderr)
	assert.Contains(t, got.Stdout, `"secret-value"`)
	assert.Contains(t, got.Stdout, `"preflight-bypass"`)
	assert.Contains(t, got.Stderr, "Warning: Secret flux-system/variables is encrypted")
}
