package plugin

import (
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cli"
)

// inShop enters an empty directory with shop.yaml, a Cluster without a topology, and
// returns that file's text.
func inShop(t *testing.T) string {
	t.Helper()
	text, err := os.ReadFile("../testdata/cases/gate/empty-input/base.yaml")
	require.NoError(t, err)
	dir := t.TempDir()
	t.Chdir(dir)
	t.Setenv("KUBECONFIG", filepath.Join(dir, "none"))
	require.NoError(t, os.WriteFile("shop.yaml", text, 0o600))
	return string(text)
}

// runPiped runs a command line, split at spaces, with a text on standard input.
func runPiped(t *testing.T, stdin, line string) ran {
	t.Helper()
	var out, errOut strings.Builder
	code := Main(t.Context(), strings.Split("kubectl-rollout_pin "+line, " "), strings.NewReader(stdin), &out, &errOut)
	return ran{code, out.String(), errOut.String()}
}

func TestGateRejectsEmptyInput(t *testing.T) {
	inShop(t)
	for _, text := range []string{"", "\n", "# Source: a.yaml\n---\n# b\n", "null", "{}", "[]", "apiVersion: v1\nkind: List\nitems: []"} {
		require.NoError(t, os.WriteFile("new.yaml", []byte(text), 0o600))
		for _, input := range []string{"new.yaml", "-", "shop.yaml -f new.yaml", "shop.yaml -f -"} {
			for _, gate := range []string{"--no-rollout", "--max-machines=9"} {
				got := runPiped(t, text, "check --base shop.yaml -f "+input+" "+gate)
				assert.NotZero(t, got.code, "%q in %s: %v", text, input, got)
			}
		}
	}
	assert.NotZero(t, runPiped(t, "Error: chart not found", "check --base shop.yaml -f - --no-rollout").code)
	assert.NotZero(t, runPiped(t, "", "check --base shop.yaml --no-rollout -f "+t.TempDir()).code)
	assert.Zero(t, runPiped(t, "", "check --base shop.yaml -f new.yaml").code, "without a gate")
	assert.Zero(t, runPiped(t, "apiVersion: v1\nkind: Service\nmetadata: {name: a}", "check --base shop.yaml -f - --no-rollout").code)
}

func TestGateNeedsLiveReads(t *testing.T) {
	shop := inShop(t)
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
				got := runLive(t, s.Kubeconfig(t, "", "east"), "check", "-f", "shop.yaml", gate)
				passes := !needed && status == http.StatusForbidden
				assert.Equal(t, passes, got.code == cli.ExitOK, "%d on %s: %v", status, resource, got)
				if !passes {
					assert.NotRegexp(t, `(?m)^nothing rolls$`, got.out+got.errOut, resource)
				}
			}
		}
	}
}
