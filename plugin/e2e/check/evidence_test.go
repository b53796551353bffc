package check

import (
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

func TestGateRejectsEmptyInput(t *testing.T) {
	fixture.InShop(t)
	for _, text := range []string{"", "\n", "# Source: a.yaml\n---\n# b\n", "null", "{}", "[]", "apiVersion: v1\nkind: List\nitems: []"} {
		require.NoError(t, os.WriteFile("new.yaml", []byte(text), 0o600))
		for _, input := range []string{"new.yaml", "-", "shop.yaml -f new.yaml", "shop.yaml -f -"} {
			for _, gate := range []string{"--no-rollout", "--max-machines=9"} {
				got := program.RunPiped(t, text, "check --base shop.yaml -f "+input+" "+gate)
				assert.NotZero(t, got.Code, "%q in %s: %v", text, input, got)
			}
		}
	}
	assert.NotZero(t, program.RunPiped(t, "Error: chart not found", "check --base shop.yaml -f - --no-rollout").Code)
	assert.NotZero(t, program.RunPiped(t, "", "check --base shop.yaml --no-rollout -f "+t.TempDir()).Code)
	assert.Zero(t, program.RunPiped(t, "", "check --base shop.yaml -f new.yaml").Code, "without a gate")
	assert.Zero(t, program.RunPiped(t, "apiVersion: v1\nkind: Service\nmetadata: {name: a}", "check --base shop.yaml -f - --no-rollout --prune=false").Code)
}

func TestGateNeedsLiveReads(t *testing.T) {
	shop := fixture.InShop(t)
	for resource, needed := range map[string]bool{
		"machinedeployments": true, "kubeadmcontrolplanes": true, "dockermachinetemplates": true, "clusters": true,
		"nodes": false, "machines": false, "machinesets": false, "clusterclasses": false,
	} {
		for _, status := range []int{http.StatusForbidden, http.StatusUnauthorized, http.StatusInternalServerError} {
			s := fakekube.New(t)
			s.Kinds = append(s.Kinds,
				fakekube.Kind{Group: "infrastructure.cluster.x-k8s.io", Resource: "dockermachinetemplates", Kind: "DockerMachineTemplate"},
				fakekube.Kind{Group: "bootstrap.cluster.x-k8s.io", Resource: "kubeadmconfigtemplates", Kind: "KubeadmConfigTemplate"})
			for i, k := range s.Kinds {
				if strings.HasSuffix(k.Group, "cluster.x-k8s.io") {
					s.Kinds[i].Version = "v1beta2"
				}
			}
			s.Add(t, shop)
			s.Fail = func(asked, _ string, _ *http.Request) int { return map[string]int{resource: status}[asked] }
			for _, gate := range []string{"--no-rollout", "--max-machines=99"} {
				got := program.RunLive(t, s.Kubeconfig(t, "", "east"), "check", "-f", "shop.yaml", gate)
				passes := !needed && status == http.StatusForbidden
				assert.Equal(t, passes, got.Code == program.ExitOK, "%d on %s: %v", status, resource, got)
				if !passes {
					assert.NotRegexp(t, `(?m): nothing rolls$`, got.Stdout+got.Stderr, resource)
				}
			}
		}
	}
}
