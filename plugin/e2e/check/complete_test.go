package check

import (
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

const metal3Pool = `apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata: {name: web, namespace: metal}
spec:
  clusterName: edge
  replicas: 1
  selector: {}
  template:
    spec:
      clusterName: edge
      version: v1.33.4
      bootstrap: {dataSecretName: web}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: Metal3MachineTemplate, name: web}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: Metal3MachineTemplate
metadata: {name: web, namespace: metal}
spec: {template: {spec: {hostSelector: {}}}}
`

// The roles of older releases do not permit listing hosts.
func TestRequireCompleteNeedsOnlyTheReadsOfAVerdict(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("new.yaml", []byte(strings.Replace(metal3Pool, "v1.33.4", "v1.33.5", 1)), 0o600))

	tests := map[string]struct {
		note string
		code int
	}{
		"baremetalhosts":         {"capacity", program.ExitOK},
		"metal3machinetemplates": {"live-read", program.ExitIncomplete},
	}
	for refused, test := range tests {
		s := fakekube.New(t)
		s.Kinds = append(s.Kinds,
			fakekube.Kind{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta1", Resource: "metal3machinetemplates", Kind: "Metal3MachineTemplate"},
			fakekube.Kind{Group: "metal3.io", Version: "v1alpha1", Resource: "baremetalhosts", Kind: "BareMetalHost"})
		s.Add(t, metal3Pool)
		s.Fail = func(resource, _ string, _ *http.Request) int {
			if resource == refused {
				return http.StatusForbidden
			}
			return 0
		}

		got := program.RunLive(t, s.Kubeconfig(t, "", "east"), "check", "-f", "new.yaml", "--require-complete")
		assert.Equal(t, test.code, got.Code, "%s: %v", refused, got)
		assert.Contains(t, got.Stdout, test.note, refused)
		assert.Equal(t, test.code == program.ExitIncomplete, strings.Contains(got.Stdout, "Verdict: fails as incomplete"), refused)
	}
}

func TestRequireCompleteAcceptsAnUnreadProviderGroup(t *testing.T) {
	t.Chdir(t.TempDir())
	objects := rackedCluster + referringPool + referredTemplate
	edits{"new.yaml": objects}.write(t)

	got := program.RunLive(t, referringCluster(t, objects, "rackclusters"), "check", "-f", "new.yaml", "--base", "live", "--require-complete")
	assert.Equal(t, program.ExitOK, got.Code, got)
	assert.Contains(t, got.Stdout, "provider-group")
}
