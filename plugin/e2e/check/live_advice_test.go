package check

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

const advisedPool = `apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata: {name: web, namespace: default}
spec:
  clusterName: shop
  replicas: 2
  template:
    spec:
      clusterName: shop
      version: v1.33.1
      bootstrap: {dataSecretName: join}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerMachineTemplate, name: small}
`

// checkAgainst returns a function that checks manifests, with a kubeconfig for a cluster that has these objects.
func checkAgainst(t *testing.T, stored ...string) func(manifests string, flags ...string) program.Result {
	t.Helper()
	server := fakekube.New(t)
	server.Kinds = append(server.Kinds, fakekube.Kind{
		Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta1", Resource: "dockermachinetemplates", Kind: "DockerMachineTemplate",
	})
	server.Add(t, strings.Join(stored, "---\n"))
	server.Add(t, "{apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerMachineTemplate, metadata: {name: small, namespace: default}}")
	return func(manifests string, flags ...string) program.Result {
		args := append([]string{"check", "--no-rollout", "-f", savedManifests(t, manifests)}, flags...)
		return program.RunLive(t, server.Kubeconfig(t, "", "east"), args...)
	}
}

func savedManifests(t *testing.T, text string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "manifests.yaml")
	require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
	return file
}

func TestLiveAdviceForAResumedPool(t *testing.T) {
	onDelete := advisedPool + "  strategy: {type: OnDelete}\n"
	outdatedSet := strings.NewReplacer("MachineDeployment", "MachineSet", "v1.33.1", "v1.33.0", "name: web", `name: web-1,
  labels: {cluster.x-k8s.io/cluster-name: shop, cluster.x-k8s.io/deployment-name: web},
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineDeployment, name: web, controller: true}]`).Replace(advisedPool)
	check := checkAgainst(t, onDelete, outdatedSet+"status: {replicas: 2}\n")
	resumed := advisedPool + "  strategy: {type: RollingUpdate}\n"

	assert.Contains(t, check(resumed, "--base", savedManifests(t, onDelete), "--prune").Stdout, "use --base live")

	withPrune := check(resumed, "--base", "live", "--prune")
	assert.Equal(t, program.ExitFailed, withPrune.Code)
	assert.Regexp(t, "leave out --prune .* check deletions in a second run", withPrune.Stderr)
	assert.Contains(t, check(resumed, "--base", "live").Stdout, "needs an approval: rolls 2 machines")

	withoutMachines := checkAgainst(t, onDelete)(resumed, "--base", "live").Stdout
	assert.Contains(t, withoutMachines, "explain -A")
	assert.NotContains(t, withoutMachines, "use --base live")
}

func TestLiveAdviceForAMissingReference(t *testing.T) {
	check := checkAgainst(t)
	mistyped := check(textedit.First(advisedPool, "small", "smal"), "--base", "live", "-o", "json")
	assert.Contains(t, mistyped.Stdout, "correct the reference, or add the missing manifest to the change")

	corrected := check(advisedPool, "--base", "live", "-o", "json")
	assert.Equal(t, program.ExitOK, corrected.Code, corrected.Stdout)
	assert.NotContains(t, corrected.Stdout, "correct the reference")
}

func TestLiveAdviceForARepairedDuplicate(t *testing.T) {
	check := checkAgainst(t, advisedPool)
	twice := advisedPool + "---\n" + textedit.First(advisedPool, "v1.33.1", "v1.33.2")

	assert.Contains(t, check(twice, "--base", savedManifests(t, advisedPool)).Stdout, "keep only one of the definitions")
	assert.Contains(t, check(advisedPool, "--base", savedManifests(t, twice)).Stdout, "use --base live")
	assert.Contains(t, check(advisedPool, "--base", "live").Stdout, "passes: nothing rolls")
}
