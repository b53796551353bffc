package explain

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// recoveredServer has the healthy pool shop-web of the Cluster apps/shop.
func recoveredServer(t *testing.T) *fakekube.Server {
	t.Helper()
	s := fakekube.New(t)
	s.Kinds = []fakekube.Kind{
		{Group: "cluster.x-k8s.io", Version: "v1beta2", Resource: "clusters", Kind: "Cluster"},
		{Group: "cluster.x-k8s.io", Version: "v1beta2", Resource: "machinedeployments", Kind: "MachineDeployment"},
		{Group: "cluster.x-k8s.io", Version: "v1beta2", Resource: "machinesets", Kind: "MachineSet"},
		{Group: "cluster.x-k8s.io", Version: "v1beta2", Resource: "machines", Kind: "Machine"},
		{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta2", Resource: "awsmachinetemplates", Kind: "AWSMachineTemplate"},
	}
	s.Add(t, fixture.Read(t, "../../../examples/dumps/recovered.yaml"))
	return s
}

func TestLiveNamesOfOtherCommands(t *testing.T) {
	kubeconfig := recoveredServer(t).Kubeconfig(t, "default", "east")
	for _, command := range []string{"explain", "wait"} {
		for _, name := range [][]string{
			{"shop/shop-web"},
			{"shop/shop-web", "-A"},
			{"shop/shop-web", "-n", "apps"},
			{"MachineDeployment", "apps/shop-web"},
			{"MachineDeployment/apps/shop-web"},
			{"apps/shop"},
		} {
			got := program.RunLive(t, kubeconfig, append([]string{command}, name...)...)
			assert.Zero(t, got.Code, "%s %v: %s", command, name, got.Stderr)
			assert.Contains(t, got.Stdout, "apps/shop-web", "%s %v", command, name)
		}

		got := program.RunLive(t, kubeconfig, command, "md/shop-web")
		assert.Equal(t, 2, got.Code)
		assert.Contains(t, got.Stderr, "not found in namespace default of the cluster: it is in namespace apps")
		assert.Contains(t, program.RunLive(t, kubeconfig, command).Stderr, "pools in namespace apps")
	}
}

func TestLiveClusterNameWithRightsInOneNamespace(t *testing.T) {
	s := recoveredServer(t)
	s.Fail = func(_, namespace string, _ *http.Request) int {
		if namespace != "apps" {
			return http.StatusForbidden
		}
		return 0
	}
	kubeconfig := s.Kubeconfig(t, "apps", "east")

	got := program.RunLive(t, kubeconfig, "explain", "shop/shop-web")
	assert.Zero(t, got.Code, got.Stderr)
	assert.NotContains(t, program.RunLive(t, kubeconfig, "explain", "nothing").Stderr, "management cluster")
}

func TestLiveClusterWithoutPools(t *testing.T) {
	empty := fakekube.New(t)
	workload := fakekube.New(t)
	workload.Kinds = []fakekube.Kind{{Version: "v1", Resource: "nodes", Kind: "Node"}}

	for _, s := range []*fakekube.Server{empty, workload} {
		for _, args := range [][]string{{"explain"}, {"explain", "-A"}, {"explain", "md/web"}, {"wait"}, {"wait", "-A"}, {"wait", "md/web"}} {
			got := program.RunLive(t, s.Kubeconfig(t, "default", "east"), args...)
			assert.Contains(t, got.Stderr, "this the management cluster?", "%v", args)
		}
	}
}

func TestFailedWatchGivesTheServersMessage(t *testing.T) {
	for status, want := range map[int]string{
		http.StatusMethodNotAllowed: "the fake server answers 405",
		http.StatusForbidden:        "grants the verb watch",
	} {
		s := recoveredServer(t)
		s.Fail = func(_, _ string, r *http.Request) int {
			if r.URL.Query().Get("watch") == "true" {
				return status
			}
			return 0
		}
		got := program.RunLive(t, s.Kubeconfig(t, "apps", "east"), "wait", "md/shop-web")
		assert.Contains(t, got.Stderr, want)
	}
}
