package fn

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

func machineDeploymentAt(version string) string {
	return "{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, metadata: {name: web, namespace: prod}, " +
		"spec: {clusterName: shop, replicas: 4, template: {spec: {clusterName: shop, version: " + version + ", bootstrap: {dataSecretName: web}, " +
		"infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: small}}}}}"
}

func TestFunctionAppliesSettingsFile(t *testing.T) {
	files := `
-- .rollout-pin.yaml --
unknownKey: the function does not read this file
-- ci/gate.yaml --
{requireApproval: true, approvalsDir: approved, base: {files: [base.yaml]}}
-- ci/render.yaml --
renderPin: pin.yaml
-- ci/pin.yaml --
apiVersion: rollout-pin.dev/v1alpha1
kind: RenderPin
spec: {versionFrom: {field: {file: version.yaml, path: version}}, cases: [{name: all, renders: [built.yaml]}]}
-- ci/version.yaml --
version: 7
-- ci/base.yaml --
` + machineDeploymentAt("v1.33.1") + `
-- base.yaml --
` + machineDeploymentAt("v1.33.2")

	tests := []struct {
		name         string
		config, spec string
		wantCode     int
		wantText     string
	}{
		{name: "the file sets the gate and its base", config: "ci/gate.yaml", wantCode: program.ExitFindings, wantText: "error rollout/not-allowed"},
		{name: "approve gets the folder of the file", config: "ci/gate.yaml", wantCode: program.ExitFindings, wantText: "--dir ci/approved"},
		{name: "a written key wins", config: "ci/gate.yaml", spec: "requireApproval: false"},
		{name: "the functionConfig has its own paths", config: "ci/gate.yaml", spec: "base: {files: [base.yaml]}"},
		{name: "a pin and its version are beside the file", config: "ci/render.yaml", wantText: "info render/unpinned"},
		{name: "the file is missing", config: "absent.yaml", wantCode: program.ExitFailed, wantText: "absent.yaml"},
		{name: "no file is named"},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			dir := t.TempDir()
			fixture.Unpack(t, dir, files)
			t.Chdir(dir)
			args := []string{"fn"}
			if tt.config != "" {
				args = append(args, "--config", tt.config)
			}

			got := program.RunWithInput(t, listOf(tt.spec, machineDeploymentAt("v1.33.2")), args...)

			assert.Equal(t, tt.wantCode, got.Code, got.Stderr)
			assert.Contains(t, got.Stderr, tt.wantText)
		})
	}
}

func TestGateWithoutBaseAsksForOne(t *testing.T) {
	for _, gate := range []string{"requireApproval: true", "noRollout: true", "maxMachines: 1"} {
		t.Run(gate, func(t *testing.T) {
			code, _, errOut := callFn(t, listOf(gate, machineDeploymentAt("v1.33.2")))

			verdict, _, _ := strings.Cut(errOut, "\n")
			assert.Equal(t, program.ExitFindings, code)
			assert.Contains(t, verdict, "spec.base")
			assert.NotContains(t, errOut, "approve")
		})
	}
}

func TestFunctionRefusesOversizedInput(t *testing.T) {
	code, out, errOut := callFn(t, listOf("")+strings.Repeat("#", 32<<20))

	assert.Equal(t, program.ExitFailed, code)
	assert.Empty(t, out)
	assert.Contains(t, errOut, "larger than 32 MiB")
}
