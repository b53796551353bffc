package cases

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var (
	numberedStep = regexp.MustCompile(`^\d\. `)
	// stepOfGuide captures the number and the name of a step.
	stepOfGuide = regexp.MustCompile(`(?m)^(\d\. )\*\*([^*]+?)[.,]?\*\*`)
)

// casesWithSteps have a member of each distribution, with and without a Node.
var casesWithSteps = []string{
	"back-out-a", "back-out-guard", "two-of-five-a", "two-of-five-guard", "etcdctl-flags-guard",
	"k0s-steps-a", "k0s-steps-guard", "k3s-restart-a", "rancher-etcd-a",
}

// firstRunOf returns the first command of a case, with further arguments.
func firstRunOf(t *testing.T, name string, args ...string) request {
	t.Helper()
	dir := casetest.Dir(t, name)
	c, err := load(dir)
	require.NoError(t, err)
	command := prepareRun(t, dir, c, c.Runs[0])
	command.Args = slices.Concat(command.Args, args)
	return command
}

func adviceOf(t *testing.T, name string) []string {
	t.Helper()
	a, err := pool.run(firstRunOf(t, name, "-o", "json"))
	require.NoError(t, err)
	var report struct{ Overview []struct{ Advice []string } }
	require.NoError(t, json.Unmarshal(a.Stdout, &report))
	require.Len(t, report.Overview, 1)
	return report.Overview[0].Advice
}

func TestReportAndGuideHaveTheSameSteps(t *testing.T) {
	content, err := os.ReadFile(filepath.Join("..", "..", "..", "docs", "guides", "recover.md"))
	require.NoError(t, err)
	guide := string(content)
	inGuide := lists.Map(stepOfGuide.FindAllStringSubmatch(guide, -1), func(groups []string) string { return groups[1] + groups[2] })

	for _, name := range casesWithSteps {
		t.Run(name, func(t *testing.T) {
			advice := adviceOf(t, name)
			assert.Regexp(t, `do not delete it and do not revert`, advice[0], "the warning comes first")

			inReport := lists.Filter(advice, numberedStep.MatchString)
			require.Len(t, inReport, len(inGuide))
			for i, step := range inReport {
				assert.True(t, strings.HasPrefix(step, inGuide[i]), "the guide has %q, but the report %q", inGuide[i], step)
			}
		})
	}

	t.Run("the command for kubeadm", func(t *testing.T) {
		command := strings.Replace(adviceWithPrefix(t, "etcdctl-flags-a", "kubectl "), "shop-cp-ncp6s", "HEALTHY-NODE", 1)
		assert.Contains(t, strings.ReplaceAll(guide, "\\\n  ", ""), command)
	})
}

func adviceWithPrefix(t *testing.T, name, prefix string) string {
	t.Helper()
	found := lists.Filter(adviceOf(t, name), func(line string) bool { return strings.HasPrefix(line, prefix) })
	require.Len(t, found, 1)
	return found[0]
}

func TestNoStepIsCut(t *testing.T) {
	words := func(text string) string { return strings.Join(strings.Fields(text), " ") }

	for _, name := range casesWithSteps {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			advice := adviceOf(t, name)
			warning, steps := advice[0], advice[slices.IndexFunc(advice, numberedStep.MatchString):]

			markdown, err := pool.run(firstRunOf(t, name, "-o", "markdown"))
			require.NoError(t, err)
			assert.Len(t, regexp.MustCompile(`(?m)^- \d\\\. `).FindAll(markdown.Stdout, -1), len(lists.Filter(steps, numberedStep.MatchString)))
			assert.Regexp(t, "\n  <br>`[^`]*(member.list|members)`\n", string(markdown.Stdout))

			// In 40 columns, the steps alone take more than the 50 lines.
			for _, columns := range []int{40, 60, 80, 120} {
				shown, err := run{Terminal: columns}.execute(t, firstRunOf(t, name))
				require.NoError(t, err)
				screen := string(shown.Stdout)

				assert.Contains(t, words(screen), "What to do "+warning)
				assert.Contains(t, words(screen), words(strings.Join(steps, " ")))
				if columns >= 80 {
					assert.LessOrEqual(t, rowsOn(screen, columns), 50, "%d columns:\n%s", columns, screen)
				}
			}
		})
	}
}

func rowsOn(screen string, columns int) int {
	rows := 0
	for line := range strings.Lines(screen) {
		rows += 1 + max(len(strings.TrimRight(line, "\r\n"))-1, 0)/columns
	}
	return rows
}

func TestALeftoverMemberDoesNotContradictTheSteps(t *testing.T) {
	advice := strings.Join(adviceOf(t, "own-etcd-member-twins"), "\n")

	assert.Regexp(t, `(?s)keep the members of all Machines for now;[^\n]*that has no Machine.*\n7\. Remove the member`, advice)
}

func TestAMachineGetsTimeToJoinBeforeItsRemoval(t *testing.T) {
	assert.Contains(t, adviceWithPrefix(t, "late-steps-a", "1. "), "time to join")
}

func TestRancherLinksToTheStepsOfTheGuide(t *testing.T) {
	report, err := pool.run(firstRunOf(t, "rancher-etcd-a"))
	require.NoError(t, err)

	assert.Contains(t, string(report.Stdout), "/docs/guides/recover.md#a-control-plane\n")
}

func TestEtcdctlFitsTheControlPlane(t *testing.T) {
	const moved = "{spec: {replicas: 1, kubeadmConfigSpec: {clusterConfiguration: {certificatesDir: /var/lib/kubeadm/pki}}}}"
	const crashes = "{status: {conditions: [{type: NodeReady, status: 'True'}, {type: EtcdPodHealthy, status: 'False', lastTransitionTime: '2027-01-04T22:59:00Z'}]}}"
	edits := []dumpEdit{{"KubeadmControlPlane", "shop-cp", moved}, {"Machine", "shop-cp-2v9tg", crashes}}

	report := string(explainEdited(t, "dead-host-a/input.yaml", edits, "kcp/shop-cp"))

	assert.Regexp(t, `\n +kubectl --kubeconfig WORKLOAD-KUBECONFIG exec .* --cacert /var/lib/kubeadm/pki/etcd/ca\.crt .* member list\n`, report)
	assert.NotRegexp(t, `etcd-shop-cp-(2v9tg|nbftp) --`, report, "the pod must be that of a healthy member")
}

func TestWorkersLeaveTheStepsToTheControlPlane(t *testing.T) {
	const waiting = `{apiVersion: cluster.x-k8s.io/v1beta2, spec: {clusterName: shop, replicas: 1}, status: {replicas: 0, conditions: [
		{type: ScalingUp, status: 'True', reason: ScalingUp, lastTransitionTime: '2027-01-04T19:20:00Z',
		message: 'Scaling up is blocked because: KubeadmControlPlane default/shop-cp is upgrading ("ControlPlaneIsStable" preflight check failed)'}]}}`

	report := string(explainEdited(t, "stranded-member-a/input.yaml", []dumpEdit{{"MachineDeployment", "workers", waiting}}, "md/workers"))

	assert.Contains(t, report, "kubectl rollout-pin explain kubeadmcontrolplane/shop-cp -n default\n")
	assert.NotContains(t, report, "member remove")
}
