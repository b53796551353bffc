package cases

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
)

func TestUnfinishedRolloutInTheCluster(t *testing.T) {
	for name, advisedCommand := range map[string]string{
		"rolls-a-stuck-pool-a":       "explain machinedeployment/delta-web -n fleet",
		"rolls-an-updating-nodepool": "explain nodepool/workers -n clusters",
	} {
		t.Run(name, func(t *testing.T) {
			dir := casetest.Copy(t, name)
			runAgainst := func(objectsFile, command string) string {
				server := fakekube.New(t)
				server.Kinds = append(server.Kinds,
					fakekube.Kind{Group: "bootstrap.cluster.x-k8s.io", Version: "v1beta2", Resource: "kubeadmconfigtemplates", Kind: "KubeadmConfigTemplate"},
					fakekube.Kind{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta2", Resource: "awsmachinetemplates", Kind: "AWSMachineTemplate"},
				)
				server.Add(t, readFiles(t, dir)[objectsFile])
				args := append(strings.Fields(command), "--kubeconfig", server.Kubeconfig(t, "", "hub"), "--cache-dir", t.TempDir())
				a, err := pool.run(request{Dir: dir, Args: args})
				require.NoError(t, err)
				require.Zero(t, a.Code, "%s%s", a.Stdout, a.Stderr)
				return string(a.Stdout)
			}

			const check = "check -f new.yaml --base live"
			assert.NotContains(t, runAgainst("settled.yaml", check), "is unfinished")
			assert.Contains(t, runAgainst("dump.yaml", check), advisedCommand)
			assert.NotEmpty(t, runAgainst("dump.yaml", advisedCommand+" --fail-on never"))
		})
	}
}
