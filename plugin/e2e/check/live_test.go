package check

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

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

func TestCheckLive(t *testing.T) {
	file := filepath.Join(t.TempDir(), "new.yaml")
	require.NoError(t, os.WriteFile(file, []byte(fixture.Cluster), 0o600))
	refuse := func(resource string, code int) program.Result {
		s := fakekube.New(t)
		s.Add(t, strings.ReplaceAll(fixture.Cluster, "v1.32.1", "v1.31.0")+"status: {phase: Provisioned}\n")
		s.Fail = func(r, _ string, _ *http.Request) int {
			if r == resource {
				return code
			}
			return 0
		}
		return program.RunLive(t, s.Kubeconfig(t, "", "east"), "check", "-f", file, "-o", "json", "--fail-on", "never")
	}
	got := refuse("", 0)
	require.Zero(t, got.Code, got.Stderr)
	assert.Contains(t, got.Stdout, `"change": "update"`)
	for resource, id := range map[string]string{
		"machines": "cluster-stability", "machinedeployments": "running-worker-version",
		"clusterclasses": "class-kubernetes-versions", "nodes": "machine-pool-kubelets",
		"customresourcedefinitions": "crd-serves-pin", "kubeadmcontrolplanes": "control-plane-version",
	} {
		got := refuse(resource, http.StatusForbidden)
		require.Zero(t, got.Code, got.Stderr)
		var doc struct {
			NotEvaluated []struct{ ID, Because, How string }
		}
		require.NoError(t, json.Unmarshal([]byte(got.Stdout), &doc))
		assert.True(t, slices.ContainsFunc(doc.NotEvaluated, func(n struct{ ID, Because, How string }) bool {
			return n.ID == id && strings.Contains(n.Because, "refuses to list "+resource)
		}), "%s: %s", resource, got.Stdout)
	}
	assert.Equal(t, 2, refuse("clusters", http.StatusForbidden).Code)
	assert.Equal(t, 2, refuse("machines", http.StatusInternalServerError).Code)
}

// TestCheckFollowsReferences: what machines are made from is read object by object, so
// that no list of templates crosses the wire.
func TestCheckFollowsReferences(t *testing.T) {
	dir := casetest.Copy(t, "c13-patch-removed")
	persisted, err := os.ReadFile(filepath.Join(dir, "base", "all.yaml"))
	require.NoError(t, err)
	serve := func(refused string) (program.Result, []string) {
		s := fakekube.New(t)
		s.Kinds = append(s.Kinds, fakekube.Kind{Group: "controlplane.cluster.x-k8s.io", Resource: "kubeadmcontrolplanetemplates", Kind: "KubeadmControlPlaneTemplate"},
			fakekube.Kind{Group: "bootstrap.cluster.x-k8s.io", Resource: "kubeadmconfigtemplates", Kind: "KubeadmConfigTemplate"},
			fakekube.Kind{Group: "infrastructure.cluster.x-k8s.io", Resource: "dockerclustertemplates", Kind: "DockerClusterTemplate"},
			fakekube.Kind{Group: "infrastructure.cluster.x-k8s.io", Resource: "dockermachinetemplates", Kind: "DockerMachineTemplate"})
		for i, k := range s.Kinds {
			if strings.HasSuffix(k.Group, "cluster.x-k8s.io") {
				s.Kinds[i].Version = "v1beta2"
			}
			if k.Group == "infrastructure.cluster.x-k8s.io" {
				s.Kinds[i].Version = "v1beta3"
				s.Kinds = append(s.Kinds, fakekube.Kind{Group: k.Group, Version: "v1beta2", Resource: k.Resource, Kind: k.Kind})
			}
		}
		s.Add(t, string(persisted))
		s.Fail = func(resource, _ string, _ *http.Request) int {
			if resource == refused {
				return http.StatusForbidden
			}
			return 0
		}
		got := program.RunLive(t, s.Kubeconfig(t, "", "east"), "check", "-f", filepath.Join(dir, "new"), "-o", "json", "--fail-on", "never")
		require.Zero(t, got.Code, got.Stderr)
		return got, s.Requests()
	}
	got, requests := serve("")
	assert.Contains(t, got.Stdout, `"rolls": "yes"`)
	assert.NotContains(t, got.Stdout, `"rolls": "unknown"`)
	for _, r := range requests {
		assert.NotContains(t, r, "machinesets", "no MachineDeployment is asked about")
		assert.NotRegexp(t, "templates(\\?|$)", r, "no list")
		assert.NotContains(t, r, "v1beta3/namespaces", "the manifests are in another version")
	}
	got, _ = serve("dockermachinetemplates")
	assert.Contains(t, got.Stdout, `"rolls": "unknown"`)
	assert.Contains(t, got.Stdout, "refuses to get objects of the kind DockerMachineTemplate")
}

// A cluster without the API has no objects of it. That may be the wrong cluster, so only a check without a gate passes.
func TestCheckBeforeTheFirstSync(t *testing.T) {
	file := filepath.Join(t.TempDir(), "new.yaml")
	require.NoError(t, os.WriteFile(file, []byte(fixture.Cluster), 0o600))
	s := fakekube.New(t)
	s.Kinds = slices.DeleteFunc(s.Kinds, func(k fakekube.Kind) bool { return strings.HasSuffix(k.Group, "cluster.x-k8s.io") })
	got := program.RunLive(t, s.Kubeconfig(t, "", "east"), "check", "-f", file, "-o", "json")
	require.Zero(t, got.Code, got.Stderr)
	assert.Contains(t, got.Stdout, `"change": "create"`)
	assert.Contains(t, got.Stdout, "does not serve Cluster API")

	gated := program.RunLive(t, s.Kubeconfig(t, "", "east"), "check", "-f", file, "--require-approval")
	assert.Equal(t, 2, gated.Code)
	assert.Regexp(t, "^error: the cluster does not serve Cluster API.*--context.*--base none\n$", gated.Stderr)
}

func TestCheckWithoutClusterSaysWhatToDo(t *testing.T) {
	file := filepath.Join(t.TempDir(), "new.yaml")
	require.NoError(t, os.WriteFile(file, []byte(fixture.Cluster), 0o600))
	t.Setenv("KUBERNETES_SERVICE_HOST", "")
	got := program.RunLive(t, "", "check", "-f", file)
	assert.Equal(t, 2, got.Code)
	assert.Contains(t, got.Stderr, "--base none")
}
