package cases

import (
	"regexp"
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
			run := func(args ...string) string {
				a, err := pool.run(request{Dir: dir, Args: append(args, "--cache-dir", t.TempDir())})
				require.NoError(t, err)
				require.Zero(t, a.Code, "%s%s", a.Stdout, a.Stderr)
				return string(a.Stdout)
			}
			checkAgainst := func(objectsFile string) string {
				server := fakekube.New(t)
				server.Kinds = append(server.Kinds,
					fakekube.Kind{Group: "bootstrap.cluster.x-k8s.io", Version: "v1beta2", Resource: "kubeadmconfigtemplates", Kind: "KubeadmConfigTemplate"},
					fakekube.Kind{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta2", Resource: "awsmachinetemplates", Kind: "AWSMachineTemplate"},
				)
				server.Add(t, readFiles(t, dir)[objectsFile])
				return run("check", "-f", "new.yaml", "--base", "live", "--kubeconfig", server.Kubeconfig(t, "", "hub"), "--context", "hub")
			}

			assert.NotContains(t, checkAgainst("settled.yaml"), "is unfinished")
			for _, report := range []string{checkAgainst("dump.yaml"), run("check", "-f", "new.yaml", "--base", "dump.yaml")} {
				printed := regexp.MustCompile(advisedCommand + "[^`\n]+").FindString(report)
				require.NotEmpty(t, printed, report)
				assert.NotEmpty(t, run(strings.Fields(strings.ReplaceAll(printed, "'", "")+" --fail-on never")...))
			}
		})
	}
}
