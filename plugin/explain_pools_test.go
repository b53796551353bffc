package plugin

import (
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explain"
)

// clusterAPI is a management cluster without HyperShift: a Cluster with a control
// plane that upgrades and a MachineDeployment half way through a rollout.
func clusterAPI(t *testing.T) *fakekube.Server {
	t.Helper()
	s := fakekube.New(t)
	s.Kinds = []fakekube.Kind{
		{Group: "cluster.x-k8s.io", Version: "v1beta2", Resource: "clusters", Kind: "Cluster"},
		{Group: "cluster.x-k8s.io", Version: "v1beta2", Resource: "machinedeployments", Kind: "MachineDeployment"},
		{Group: "cluster.x-k8s.io", Version: "v1beta2", Resource: "machinepools", Kind: "MachinePool"},
		{Group: "cluster.x-k8s.io", Version: "v1beta2", Resource: "machinesets", Kind: "MachineSet"},
		{Group: "cluster.x-k8s.io", Version: "v1beta2", Resource: "machines", Kind: "Machine"},
		{Group: "controlplane.cluster.x-k8s.io", Version: "v1beta2", Resource: "kubeadmcontrolplanes", Kind: "KubeadmControlPlane"},
		{Group: "bootstrap.cluster.x-k8s.io", Version: "v1beta2", Resource: "kubeadmconfigs", Kind: "KubeadmConfig"},
	}
	for _, name := range []string{"e02-rolling", "e12-control-plane-rolling"} {
		text, err := os.ReadFile(filepath.Join("../testdata/cases/explain-pools", name, "input.yaml"))
		require.NoError(t, err)
		_, rest, _ := strings.Cut(string(text), "---\n") // both have the Cluster
		if name == "e02-rolling" {
			rest = string(text)
		}
		s.Add(t, rest)
	}
	return s
}

// statesOf lists "name state" of the pools of a report.
func statesOf(t *testing.T, r ran) []string {
	t.Helper()
	var doc struct {
		Pools []struct{ Name, State, Context string }
	}
	require.NoError(t, json.Unmarshal([]byte(r.out), &doc), "%s%s", r.out, r.errOut)
	var out []string
	for _, p := range doc.Pools {
		out = append(out, p.Name+" "+p.State)
		assert.Equal(t, "east", p.Context)
	}
	return out
}

func TestLiveClusterPools(t *testing.T) {
	s := clusterAPI(t)
	got := runLive(t, s.Kubeconfig(t, "", "east"), "explain", "-o", "json", "--now", explain.DemoTime)
	require.Zero(t, got.code, got.errOut)
	assert.Equal(t, []string{"shop-cp RollingOut", "shop-md-0 RollingOut"}, statesOf(t, got))
	for _, r := range s.Requests() {
		assert.Contains(t, r, "/namespaces/default/", "the namespace of the context")
		assert.NotContains(t, r, "secrets")
	}
	assert.True(t, slices.ContainsFunc(s.Requests(), func(r string) bool { return strings.HasSuffix(r, "/kubeadmconfigs/shop-cp-0") }), "read by reference")

	got = runLive(t, s.Kubeconfig(t, "", "east"), "explain", "md/shop-md-0", "-o", "json", "--now", explain.DemoTime)
	assert.Equal(t, []string{"shop-md-0 RollingOut"}, statesOf(t, got))
	got = runLive(t, s.Kubeconfig(t, "", "east"), "explain", "kcp/shop-md-0")
	assert.Equal(t, 2, got.code)
	assert.Contains(t, got.errOut, `kubeadmcontrolplane "shop-md-0" not found in namespace default`)
}

// TestLiveClusterPoolsWithoutRights: who may not list Machines learns what that
// leaves open, and a rollout is not said to move on.
func TestLiveClusterPoolsWithoutRights(t *testing.T) {
	s := clusterAPI(t)
	s.Fail = func(resource, _ string, _ *http.Request) int {
		if resource == "machines" {
			return http.StatusForbidden
		}
		return 0
	}
	got := runLive(t, s.Kubeconfig(t, "", "east"), "explain", "-o", "json", "--now", explain.DemoTime)
	require.Zero(t, got.code, got.errOut)
	assert.Equal(t, []string{"shop-cp Undetermined", "shop-md-0 Undetermined"}, statesOf(t, got))
	assert.Contains(t, got.out, "refuses to list machines")
}
