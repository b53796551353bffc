package check

import (
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// approveInGit enters a repository that has hookPool, replaces that pool, and approves the change with a rule's name.
func approveInGit(t *testing.T, pool, rule string) {
	dir := t.TempDir()
	fixture.Unpack(t, dir, "-- web.yaml --\n"+hookPool+"-- template.yaml --\n"+hookTemplate)
	fixture.CommitOnMain(t, dir)
	fixture.Unpack(t, dir, "-- web.yaml --\n"+pool)
	t.Chdir(dir)

	got := program.Run(t, "approve", "--base-ref", "main", "--reason", "we know better", rule)
	require.Zero(t, got.Code, got.Stderr)
	got = program.Run(t, "check", "--base-ref", "main", "--require-approval")
	require.Zero(t, got.Code, got.Stdout)
}

// gateAgainstCluster judges the repository of approveInGit with both preflights and with --base live.
func gateAgainstCluster(t *testing.T) map[string]program.Result {
	files, err := filepath.Glob("rollout-approvals/*.yaml")
	require.NoError(t, err)
	var manifests []string
	for _, file := range append(files, "web.yaml", "template.yaml") {
		manifests = append(manifests, fixture.Read(t, file))
	}

	scene := newHookScene(t, manifests...)
	return map[string]program.Result{
		"flux":   scene.run(t, "flux", "pools"),
		"argocd": scene.run(t, "argocd", "pools"),
		"live":   program.RunLive(t, scene.kubeconfig, "check", "-f", ".", "--base", "live", "--require-approval"),
	}
}

func TestClusterHonoursAnApprovedErrorAboutTables(t *testing.T) {
	pool := strings.Replace(hookPool, "v1.32.4", "v1.32.5", 1) + "  strategy: {rollingUpdate: {deletePolicy: Cheapest}}\n"
	approveInGit(t, pool, "admission/refused")
	for path, got := range gateAgainstCluster(t) {
		assert.Zero(t, got.Code, "%s: %s%s", path, got.Stdout, got.Stderr)
		assert.Contains(t, got.Stdout, "by approval: we know better", path)
	}

	fixture.Unpack(t, ".", "-- web.yaml --\n"+strings.Replace(pool, "Cheapest", "Dearest", 1))
	for path, got := range gateAgainstCluster(t) {
		assert.Equal(t, 1, got.Code, path)
		assert.Contains(t, got.Stdout, "changed after the approval", path)
	}
}

func TestClusterNeedsItsOwnApprovalOfAnErrorAboutState(t *testing.T) {
	approveInGit(t, strings.Replace(hookPool, "Template, name: web", "Template, name: elsewhere", 1), "rollout/missing-template")
	blocked := gateAgainstCluster(t)
	for path, got := range blocked {
		assert.Equal(t, 1, got.Code, "%s: %s%s", path, got.Stdout, got.Stderr)
		assert.Contains(t, got.Stdout, "made without the cluster's current state", path)
	}

	printed := regexp.MustCompile(`Finding/prod/MachineDeployment/web/rollout/missing-template@[0-9a-f]{32}`).FindString(blocked["flux"].Stdout)
	require.NotEmpty(t, printed, blocked["flux"].Stdout)
	assert.Regexp(t, `push the files that it writes:\n  kubectl rollout-pin approve .?`+printed, blocked["flux"].Stdout, "the summary has the command")
	require.Zero(t, program.Run(t, "approve", printed, "--reason", "it arrives later").Code)

	for path, got := range gateAgainstCluster(t) {
		assert.Zero(t, got.Code, "%s: %s%s", path, got.Stdout, got.Stderr)
	}
	assert.Zero(t, program.Run(t, "check", "--base-ref", "main", "--require-approval").Code, "the new entry replaces that of git")
}

func TestAnswerOfADryRunIsFinal(t *testing.T) {
	approveInGit(t, hookPool+"  strategy: {rollingUpdate: {deletePolicy: Cheapest}}\n", "admission/refused")
	scene := newHookScene(t, hookPool)
	scene.faults.Store("/apis/cluster.x-k8s.io/v1beta1/namespaces/prod/machinedeployments/web", replying(http.StatusUnprocessableEntity,
		`{"kind": "Status", "apiVersion": "v1", "status": "Failure", "reason": "Invalid", "code": 422,
		"details": {"causes": [{"field": "spec.strategy.rollingUpdate.deletePolicy", "message": "Unsupported value"}]}}`))

	got := program.RunLive(t, scene.kubeconfig, "check", "-f", "web.yaml", "--base", "live", "--require-approval", "--server-dry-run")
	assert.Equal(t, 1, got.Code, got.Stderr)
	assert.Contains(t, got.Stdout, "(server dry run)")
	assert.NotContains(t, got.Stdout, "rollout-pin approve")
}

// inExampleRepository enters a new repository with a folder of examples/ on its branch main.
func inExampleRepository(t *testing.T, name string) {
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("../../../examples/"+name)))
	fixture.CommitOnMain(t, dir)
	t.Chdir(dir)
}

func TestBlockedDrainIsApprovedByName(t *testing.T) {
	inExampleRepository(t, "drain")
	const change = " -f new.yaml --base base.yaml --workload shop=workload.yaml"
	run := func(line string) program.Result { return program.Run(t, strings.Fields(line)...) }

	require.Zero(t, run("approve --reason planned"+change).Code)
	blocked := run("check --require-approval" + change)
	assert.Equal(t, 1, blocked.Code)
	assert.Contains(t, blocked.Stdout, "/rollout/drain-blocked@")

	require.Zero(t, run("approve --reason planned rollout/drain-blocked"+change).Code)
	assert.Zero(t, run("check --require-approval"+change).Code)
}

func TestTopologyIsJudgedOnceItsRefusalIsAccepted(t *testing.T) {
	const cluster = "clusters/shop-01.yaml"
	for _, c := range []struct {
		name, rule, want string
		replacements     []string
	}{
		{
			name: "a downgrade also renames a pool", rule: "topology/version-downgrade",
			replacements: []string{"v1.33.1", "v1.32.1", "name: web", "name: api"},
			want:         "delete MachineDeployment/prod/shop-01/web",
		},
		{
			name: "the class lacks a variable", rule: "admission/refused",
			replacements: []string{"    workers:", "    variables: [{name: disk, value: fast}]\n    workers:"},
			want:         "replace MachineDeployment/prod/shop-01/web",
		},
		{
			name: "the generated control plane is invalid", rule: "admission/generated-refused",
			replacements: []string{"replicas: 3", "replicas: 4"},
			want:         "replace ControlPlane/prod/shop-01",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			inExampleRepository(t, "classes")
			fixture.Unpack(t, ".", "-- "+cluster+" --\n"+strings.NewReplacer(c.replacements...).Replace(fixture.Read(t, cluster)))

			got := program.Run(t, "approve", "--base-ref", "main", "--reason", "newer release", c.rule)
			assert.Contains(t, got.Stdout, c.want, got.Stderr)
			assert.NotContains(t, got.Stdout, "shop-02")
			got = program.Run(t, "check", "--base-ref", "main", "--require-approval")
			assert.Zero(t, got.Code, got.Stdout)
		})
	}
}

func TestPartialSyncIsJudgedOnceItsRefusalIsAccepted(t *testing.T) {
	const template, release = "charts/pools/templates/pools.yaml", "clusters/shop.yaml"
	inExampleRepository(t, "fleet")
	replace := func(file, from, to string) {
		edits{file: strings.Replace(fixture.Read(t, file), from, to, 1)}.write(t)
	}
	replace(release, "  values:\n", "  values:\n    version: v1.33.2\n")
	commitEdits(t, nil)

	replace("charts/pools/Chart.yaml", "1.0.0", "1.1.0")
	replace(template, "  selector:", "  deletion: {order: Cheapest}\n  selector:")
	approveWorkTree(t, "admission/refused")
	gateSince(t, "HEAD", 0)

	// The head stays as approved, but the new chart gives the old values its default version.
	replace(template, ".Values.version", ".Values.kubernetes")
	replace("charts/pools/values.yaml", "version:", "kubernetes:")
	replace(release, "  values:\n", "  values:\n    kubernetes: v1.33.2\n")
	assert.Contains(t, gateSince(t, "HEAD", 1), "can get the new chart before")
	approveWorkTree(t)
	gateSince(t, "HEAD", 0)
}
