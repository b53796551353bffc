package manifest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

func TestKubeletMaySet(t *testing.T) {
	for key, want := range map[string]bool{
		"tier": true, "example.com/a": true, "cluster.x-k8s.io/a": true, "node.cluster.x-k8s.io/a": true,
		"kubernetes.io/os": true, "kubernetes.io/role": false, "k8s.io/a": false, "a.k8s.io/b": false,
		"node.kubernetes.io/a": true, "sub.node.kubernetes.io/a": true, "mynode.kubernetes.io/a": false,
		"kubelet.kubernetes.io/a": true, "node-role.kubernetes.io/worker": false,
		"node-restriction.kubernetes.io/a": false, "topology.kubernetes.io/rack": false,
		"beta.kubernetes.io/arch": true, "failure-domain.beta.kubernetes.io/zone": true,
	} {
		require.Equal(t, want, wellknown.KubeletMaySetLabel(key), key)
	}
}
