package check

import (
	"encoding/base64"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// stuck has a pool of the cluster fleet/cedar whose drain two budgets hold.
const stuck = "../../../testdata/cases/drain/explain-two-budgets-a/"

func explainStuck(flags ...string) []string {
	return append([]string{"explain", "md/cedar-md-0", "-n", "fleet", "--now", "2026-12-28T13:43:27Z", "--fail-on", "never"}, flags...)
}

func TestExplainShowsNothingSecret(t *testing.T) {
	dump := replace(fixture.Read(t, stuck+"workload.yaml"),
		"imagePullPolicy: IfNotPresent", "command: ["+canary+"]\n      env: [{name: A, value: "+canary+"}]")
	require.Contains(t, dump, canary)
	cedar := serveDump(t, dump)
	management := serveSecret(t, cedar.kubeconfig())
	inFolder(t, "", fixture.Read(t, stuck+"input.yaml"), dump)

	assert.NotContains(t, program.Run(t, explainStuck("-f", "new.yaml", management.flag(t))...).Stdout, "backend-budget")
	assert.Zero(t, management.requests.Load()+cedar.requests.Load(), "without the flag")

	for value, current := range map[string]*server{"cedar=dump.yaml": management, "cedar=context:it": cedar, "from-secrets": management} {
		args := explainStuck("-f", "new.yaml", "--workload", value, current.flag(t), "--token=for-the-management-cluster")
		for _, format := range program.FormatNames("explain") {
			got := program.Run(t, append(args, "-o", format)...)
			assert.Zero(t, got.Code, "%s %s: %s", value, format, got.Stderr)
			for _, secret := range []string{canary, cedar.URL, base64.StdEncoding.EncodeToString([]byte(cedar.kubeconfig()))} {
				assert.NotContains(t, got.Stdout+got.Stderr, secret, "%s %s", value, format)
			}
		}

		for _, format := range []string{"wide", "json", "html"} {
			assert.Contains(t, program.Run(t, append(args, "-o", format)...).Stdout, "backend-budget", "%s %s", value, format)
		}
	}
}

// serveAwaitingPool is a management cluster in which a MachineDrainRule holds the pool.
func serveAwaitingPool(t *testing.T) *fakekube.Server {
	t.Helper()
	management := fakekube.New(t)
	management.Kinds = nil
	for group, kinds := range map[string][]string{
		"cluster.x-k8s.io":                {"Cluster", "MachineDeployment", "MachineSet", "Machine", "MachineDrainRule"},
		"bootstrap.cluster.x-k8s.io":      {"KubeadmConfig", "KubeadmConfigTemplate"},
		"infrastructure.cluster.x-k8s.io": {"AWSCluster", "AWSMachine", "AWSMachineTemplate"},
	} {
		for _, kind := range kinds {
			management.Kinds = append(management.Kinds, fakekube.Kind{Group: group, Version: "v1beta2", Resource: strings.ToLower(kind) + "s", Kind: kind})
		}
	}

	refusal := regexp.MustCompile(`failed to evict Pod[^']*`)
	management.Add(t, refusal.ReplaceAllString(fixture.Read(t, stuck+"input.yaml"), "waiting for completion"))
	management.Add(t, replace(object(core, "MachineDrainRule", "wait", "drain: {behavior: WaitCompleted}"), "prod", "fleet"))
	return management
}

func TestExplainListsDrainRules(t *testing.T) {
	const cause = "Deployment cedar-apps/api, which never completes"
	args := explainStuck("--workload", "cedar="+stuck+"workload.yaml")

	got := program.RunLive(t, serveAwaitingPool(t).Kubeconfig(t, "fleet", "it"), args...)
	assert.Contains(t, got.Stdout, cause, got.Stderr)

	refusing := serveAwaitingPool(t)
	refusing.Fail = func(resource, _ string, _ *http.Request) int {
		if resource == "machinedrainrules" {
			return http.StatusForbidden
		}
		return 0
	}
	got = program.RunLive(t, refusing.Kubeconfig(t, "fleet", "it"), args...)
	assert.Zero(t, got.Code, got.Stderr)
	assert.Contains(t, got.Stdout, "waiting for completion")
	assert.NotContains(t, got.Stdout, "backend-budget")
}
