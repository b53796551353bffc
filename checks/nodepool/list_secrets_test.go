package nodepool_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/manifests"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

func TestIntegrationListSecretsPrintsOnlyMetadata(t *testing.T) {
	kubectl := realtest.Kubectl(t)
	server := fakekube.New(t)
	server.Add(t, `
apiVersion: v1
kind: Secret
data: {token: hunter2}
metadata:
  name: token-a
  namespace: hosted
  creationTimestamp: "2026-09-20T08:00:00Z"
  annotations:
    hypershift.openshift.io/nodePool: clusters/a
    kubectl.kubernetes.io/last-applied-configuration: hunter2
    openshift.io/token-secret.value: hunter2
---
apiVersion: v1
kind: Secret
data: {key: hunter2}
metadata: {name: "1", namespace: hosted, creationTimestamp: "2026-09-20T08:00:00Z"}
`)
	p := &nodepool.Pool{ControlPlaneNamespace: "hosted"}

	// A terminal wraps the command at any space, and the reader copies it so.
	prefix, template, _ := strings.Cut(p.ListSecrets(), "'--- ")
	wrapped := prefix + "'--- " + strings.ReplaceAll(template, " ", "\n  ")

	for _, command := range []string{p.ListSecrets(), wrapped} {
		cmd := exec.CommandContext(t.Context(), "sh", "-c", command)
		cmd.Env = append(os.Environ(),
			"PATH="+filepath.Dir(kubectl),
			"KUBECONFIG="+server.Kubeconfig(t, "default", "test"),
			"KUBECACHEDIR="+t.TempDir())
		out, err := cmd.Output()
		require.NoError(t, err)
		assert.NotContains(t, string(out), "hunter2")

		s, err := manifests.Read(string(out))
		require.NoError(t, err, "%s", out)
		assert.Len(t, s.List(nodepool.SecretKind, "hosted"), 2)
		assert.True(t, s.Complete(nodepool.SecretKind, "hosted"), "the list must prove that no other Secret exists")

		token, found := s.Get(nodepool.SecretKind, "hosted", "token-a")
		require.True(t, found)
		owner, _ := token.Annotation(wellknown.NodePoolAnnotation)
		assert.Equal(t, "clusters/a", owner)
		assert.False(t, token.Find("metadata", "creationTimestamp").Time().IsZero())
	}
}
