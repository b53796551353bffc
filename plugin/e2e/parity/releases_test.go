package parity

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTheReleaseOfTheBootstrapProviderIsRead(t *testing.T) {
	const pool = `---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: web, namespace: fleet}
spec:
  clusterName: shop
  replicas: 1
  template:
    spec:
      clusterName: shop
      version: v1.30.9
      bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: web}}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: web}
`
	for release, isTooOld := range map[string]bool{"v1.14.2": false, "v1.15.0": true} {
		t.Run(release, func(t *testing.T) {
			held, err := parseObjects(fmt.Appendf(nil, `---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: capi-kubeadm-bootstrap-controller-manager
  namespace: capi-kubeadm-bootstrap-system
  labels: {cluster.x-k8s.io/provider: bootstrap-kubeadm}
spec: {template: {spec: {containers: [{name: manager, image: "registry.example.com/kubeadm-bootstrap-controller:%s"}]}}}
`, release))
			require.NoError(t, err)
			args := gate([]string{"-f", writeFile(t, "pool.yaml", []byte(pool)), "-o", "json"}, "live")
			result, _ := fakeServer(t, held, servedKinds(held)).run(t, role(t, shippedRoles, "rbac/check.yaml"), args...)
			assert.Equal(t, isTooOld, strings.Contains(result.Stdout, "rollout/kubernetes-too-old"), result.Stdout)
		})
	}
}
