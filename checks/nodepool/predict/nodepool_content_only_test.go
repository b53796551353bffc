package predict

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

// A pull secret is compared, and nothing of it may come out.
func TestPullSecretIsNeverShown(t *testing.T) {
	const text = `
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: workers}
spec: {clusterName: demo, management: {upgradeType: Replace}}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: demo}
spec: {pullSecret: {name: pull}}
---
apiVersion: v1
kind: Secret
metadata: {name: pull}
stringData: {.dockerconfigjson: %s}
`
	in := &Input{New: snapshot(t, "new.yaml", fmt.Appendf(nil, text, "tops3cret")), Base: snapshot(t, "base.yaml", fmt.Appendf(nil, text, "bottoms3cret"))}
	got := describe(t, in)
	require.Contains(t, got, "pin/nodepool-content-only")
	require.NotContains(t, got, "s3cret")
}
