package explain

import (
	"net/http"
	"os"
	"path"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
)

var templateKinds = []fakekube.Kind{
	{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta2", Resource: "awsmachinetemplates", Kind: "AWSMachineTemplate"},
	{Group: "capi-provider.agent-install.openshift.io", Version: "v1beta1", Resource: "agentmachinetemplates", Kind: "AgentMachineTemplate"},
}

// cluster serves objects to the holder of a role.
func (r recording) cluster(t *testing.T, objects []int, role []rbacv1.PolicyRule) *fakekube.Server {
	t.Helper()
	server := fakekube.New(t)
	server.Kinds = append(server.Kinds, templateKinds...)
	for _, i := range objects {
		server.Add(t, string(r.Objects[i]))
	}

	server.Fail = func(resource, _ string, request *http.Request) int {
		verb := "get"
		if path.Base(request.URL.Path) == resource {
			verb = "list"
		}

		for _, kind := range server.Kinds {
			if kind.Resource == resource && allows(role, verb, kind) {
				return 0
			}
		}
		return http.StatusForbidden
	}
	return server
}

func connect(t *testing.T, server *fakekube.Server) []string {
	t.Helper()
	return []string{"--kubeconfig", server.Kubeconfig(t, "default", "recorded"), "--cache-dir", t.TempDir()}
}

func shippedRole(t *testing.T, command string) []rbacv1.PolicyRule {
	t.Helper()
	text, err := os.ReadFile("../../../gitops/rbac/" + command + ".yaml")
	require.NoError(t, err)

	var role rbacv1.ClusterRole
	require.NoError(t, yaml.Unmarshal(text, &role))
	return role.Rules
}

func allows(role []rbacv1.PolicyRule, verb string, kind fakekube.Kind) bool {
	for _, rule := range role {
		if !slices.Contains(rule.Verbs, verb) || !slices.Contains(rule.APIGroups, kind.Group) {
			continue
		}
		if slices.Contains(rule.Resources, kind.Resource) || slices.Contains(rule.Resources, "*") {
			return true
		}
	}
	return false
}
