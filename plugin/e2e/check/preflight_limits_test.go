package check

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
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

func TestOnlyTheSyncThatTurnsOnTheAutoscalerWarnsOfReplicas(t *testing.T) {
	const warning = "turns on the autoscaler"
	autoscaled := strings.Replace(hookPool, "{name: web, namespace: prod}", `
  name: api
  namespace: prod
  annotations:
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: "1"
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: "9"`, 1)

	for _, tool := range []string{"flux", "argocd"} {
		t.Run(tool, func(t *testing.T) {
			run := func(stored string) program.Result {
				scene := newHookScene(t, hookPool, autoscaled)
				scene.cluster.Add(t, stored)
				return scene.run(t, tool, "pools", "--require-approval")
			}
			first := run(strings.Replace(hookPool, "{name: web,", "{name: api,", 1))
			assert.Zero(t, first.Code, first)
			assert.Contains(t, first.Stdout, warning)

			unchanged := run(autoscaled)
			assert.Zero(t, unchanged.Code, unchanged)
			assert.NotContains(t, unchanged.Stdout, "rollout/scale-down")
		})
	}
}

// The Job cannot tell whether these objects are new, so it would block every sync.
func TestObjectsThatAJobDoesNotReadBlockNoSync(t *testing.T) {
	for name, manifest := range map[string]string{
		"MachineConfig":  "{apiVersion: machineconfiguration.openshift.io/v1, kind: MachineConfig, metadata: {name: chrony}, spec: {kernelType: realtime}}\n",
		"ClusterCurator": "{apiVersion: cluster.open-cluster-management.io/v1beta1, kind: ClusterCurator, metadata: {name: east, namespace: prod}, spec: {desiredCuration: upgrade}}\n",
		"EC2NodeClass":   "{apiVersion: karpenter.k8s.aws/v1, kind: EC2NodeClass, metadata: {name: general}, spec: {role: nodes}}\n",
		"ClusterVersion": "{apiVersion: config.openshift.io/v1, kind: ClusterVersion, metadata: {name: version}, spec: {desiredUpdate: {version: 4.21.8}}}\n",
		"profile":        "{apiVersion: performance.openshift.io/v2, kind: PerformanceProfile, metadata: {name: fast}, spec: {cpu: {isolated: 2-7}}}\n",
		"Nodegroup":      "{apiVersion: eks.services.k8s.aws/v1alpha1, kind: Nodegroup, metadata: {name: web, namespace: prod}, spec: {version: '1.34'}}\n",
		"AKS":            "{apiVersion: containerservice.azure.upbound.io/v1beta2, kind: KubernetesCluster, metadata: {name: shop}, spec: {forProvider: {kubernetesVersion: '1.34'}}}\n",
		"autoscaler":     "{apiVersion: autoscaling.openshift.io/v1beta1, kind: MachineAutoscaler, metadata: {name: web, namespace: prod}, spec: {maxReplicas: 9}}\n",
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

func TestTheSettingsOfARevisionOnlyTightenAFluxJob(t *testing.T) {
	upgrade := strings.Replace(hookPool, "v1.32.4", "v1.32.9", 1)
	emptied := strings.Replace(hookPool, "replicas: 3", "replicas: 0", 1)
	for name, c := range map[string]struct {
		pool, settings, flag string
		// blockedBy is empty if the sync passes.
		blockedBy string
	}{
		"a lower limit":         {upgrade, "maxMachines: 2", "--max-machines=9", "rollout/too-many"},
		"a first limit":         {upgrade, "maxMachines: 2", "--limit=0", "rollout/too-many"},
		"a higher limit":        {upgrade, "maxMachines: 9", "--max-machines=2", "rollout/too-many"},
		"no limit":              {upgrade, "requireApproval: false", "--max-machines=2", "rollout/too-many"},
		"a limit that is kept":  {upgrade, "maxMachines: 3", "--max-machines=9", ""},
		"an unchanged pool":     {hookPool, "maxMachines: 0\nmaxMinorSkew: 0", "--require-approval", ""},
		"gated scale-downs":     {emptied, "gateScaleDown: true", "--gate-scale-down=false", "rollout/not-allowed"},
		"scale-downs not gated": {emptied, "gateScaleDown: false", "--require-approval", "rollout/not-allowed"},
	} {
		t.Run(name, func(t *testing.T) {
			flags := []string{"pools", c.flag}
			if c.pool == upgrade {
				flags = append(flags, "--no-rollout=false")
			}
			got := newHookScene(t, c.pool+"-- .rollout-pin.yaml --\n"+c.settings+"\n").run(t, "flux", flags...)
			assert.Equal(t, c.blockedBy != "", got.Code == program.ExitFindings, got)
			assert.NotEqual(t, 2, got.Code, got)
			assert.Contains(t, got.Stdout, c.blockedBy)
		})
	}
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
