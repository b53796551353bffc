package check

import (
	"fmt"
	"os"
	"path"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

const (
	exampleTopology = "clusters/shop-01.yaml"
	exampleNodePool = "clusters/shop-web.yaml"
)

var (
	topologyDowngrade = replacement{exampleTopology, "v1.33.1", "v1.32.1"}
	topologyRename    = replacement{exampleTopology, "name: web", "name: api"}
	nodePoolDowngrade = replacement{exampleNodePool, "4.19.5", "4.18.5"}
	newUpgradeType    = replacement{exampleNodePool, "Replace", "InPlace"}
	invalidChartPools = replacement{"charts/pools/templates/pools.yaml", "  selector:", "  deletion: {order: Cheapest}\n  selector:"}
)

func TestReportShowsWhatAcceptingApproves(t *testing.T) {
	approvedSubject := regexp.MustCompile(`(?m)^  (?:replace|delete|scale-down|apply) (\S+)`)
	for _, c := range []struct {
		name, example, want string
		change              []replacement
		rules, flags        []string
	}{
		{
			name: "a downgrade renames a pool", example: "classes", rules: []string{"topology/version-downgrade"},
			change: []replacement{topologyDowngrade, topologyRename},
			want:   "deletes 5 machines in 1 pool, and rolls 3 machines in 1 control plane",
		},
		{
			name: "a downgrade empties a pool", example: "classes", rules: []string{"topology/version-downgrade"}, flags: []string{"--gate-scale-down"},
			change: []replacement{topologyDowngrade, {exampleTopology, "replicas: 5", "replicas: 0"}},
			want:   "Scaled down if you accept the error: prod/shop-01/web to 0 machines",
		},
		{
			name: "one refusal hides another", example: "classes", rules: []string{"topology/version-downgrade", "admission/generated-refused"},
			change: []replacement{topologyDowngrade, topologyRename, {exampleTopology, "replicas: 3", "replicas: 4"}},
			want:   "Deleted if you accept the error: 5 machines in 1 pool",
		},
		{
			name: "the class lacks a variable", example: "classes", rules: []string{"admission/refused"},
			change: []replacement{{exampleTopology, "    workers:", "    variables: [{name: disk, value: fast}]\n    workers:"}},
			want:   "the change may roll 8 machines",
		},
		{
			name: "a chart renders invalid pools", example: "fleet", rules: []string{"admission/refused"},
			change: []replacement{invalidChartPools, {"clusters/shop.yaml", "m6i", "m7i"}},
			want:   "Replaced if you accept the error: 6 machines in 1 pool",
		},
		{
			name: "the operator refuses a release", example: "hypershift", rules: []string{"pin/nodepool-release-refused"},
			change: []replacement{nodePoolDowngrade},
			want:   "the change rolls 6 machines in 1 NodePool",
		},
		{
			name: "an immutable field of a NodePool changes", example: "hypershift", rules: []string{"pin/nodepool-immutable"},
			change: []replacement{newUpgradeType, {exampleNodePool, "4.19.5", "4.19.4"}},
			want:   "if you accept the error: 6 machines in 1 NodePool",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			inExampleRepository(t, c.example)
			applyReplacements(t, c.change...)
			report := gateSince(t, "HEAD", 1, c.flags...)
			assert.Contains(t, report, c.want)

			_, sections, _ := strings.Cut(report, "if you accept the error:")
			sections, _, _ = strings.Cut(sections, " error "+c.rules[0])
			approved := approvedSubject.FindAllStringSubmatch(approveWorkTree(t, append(c.rules, c.flags...)...), -1)
			require.NotEmpty(t, approved)
			for _, subject := range approved {
				assert.Contains(t, sections, path.Base(subject[1]))
			}
			assert.NotContains(t, gateSince(t, "HEAD", 0, c.flags...), "if you accept")
		})
	}
}

func TestEveryFormatShowsWhatAcceptingApproves(t *testing.T) {
	const section, advice = "Deleted if you accept the error", "the change deletes shop-01/web (5)"
	inExampleRepository(t, "classes")
	applyReplacements(t, topologyDowngrade, topologyRename)
	for format, want := range map[string]string{
		"wide": section, "markdown": section, "html": section,
		"json": advice, "sarif": advice, "github": advice, "junit": advice, "policyreport": advice,
	} {
		t.Run(format, func(t *testing.T) { assert.Contains(t, gateSince(t, "HEAD", 1, "-o", format), want) })
	}
	assert.NotContains(t, gateSince(t, "HEAD", 1, "-o", "json"), `"rolls": "yes"`)
}

func TestReportShowsAnObjectThatAcceptingApproves(t *testing.T) {
	enterManifests(t, "{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSCluster, metadata: {name: shop, namespace: prod}, spec: {region: eu-west-1}}\n")
	textEdit{"eu-west-1", "eu-west-2, newerField: enabled"}.write(t)
	assert.Contains(t, gateSince(t, "HEAD", 1), "Unknown if you accept the error: AWSCluster prod/shop")
	assert.Contains(t, approveWorkTree(t, "admission/refused"), "apply AWSCluster/prod/shop")
}

func TestPipedBaselineAcceptsARefusal(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("a pipe has no path")
	}
	inExampleRepository(t, "classes")
	commitEdits(t, edits{".rollout-pin.yaml": ""})
	applyReplacements(t, topologyDowngrade)
	gateSince(t, "HEAD", 0, "--write-baseline", ".baseline.yaml")

	pipe, writer, err := os.Pipe()
	require.NoError(t, err)
	defer pipe.Close()
	fmt.Fprint(writer, fixture.Read(t, ".baseline.yaml"))
	require.NoError(t, writer.Close())

	got := program.Run(t, "check", "--base-ref", "HEAD", "--baseline", fmt.Sprintf("/dev/fd/%d", pipe.Fd()))
	assert.Regexp(t, `Verdict: [a-z ]+: rolls 8 machines`, got.Stdout, got.Stderr)
}

func TestHarmlessRefusalHasNoConsequences(t *testing.T) {
	inExampleRepository(t, "fleet")
	applyReplacements(t, invalidChartPools)
	report := gateSince(t, "HEAD", 1)
	assert.Contains(t, report, "nothing rolls")
	assert.NotContains(t, report, "if you accept")
}

func TestPreflightShowsWhatFollowsFromAccepting(t *testing.T) {
	pool := strings.Replace(hookPool, "v1.32.4", "v1.32.5", 1) + "  strategy: {rollingUpdate: {deletePolicy: Cheapest}}\n"
	for _, tool := range []string{"flux", "argocd"} {
		t.Run(tool, func(t *testing.T) {
			got := newHookScene(t, pool, hookTemplate).run(t, tool, "pools")
			assert.Equal(t, 1, got.Code, got.Stderr)
			assert.Regexp(t, `BLOCKED: .*if you accept the error, the change rolls 3 machines in 1 pool`, got.Stdout)
			assert.Contains(t, got.Stdout, "prod/shop: web (3)")
		})
	}
}

func TestConsequencesHideSecrets(t *testing.T) {
	const secret = "Zx81kqTrm4Wn27"
	inExampleRepository(t, "hypershift")
	commitEdits(t, edits{"clusters/secret.yaml": "{apiVersion: v1, kind: Secret, metadata: {name: s, namespace: clusters}, stringData: {password: " + secret + "}}\n"})
	applyReplacements(t, replacement{exampleNodePool, "4.19.5-multi", "4.18.5-multi"}, replacement{exampleNodePool, "openshift-release-dev", secret})
	report := gateSince(t, "HEAD", 1, "-o", "wide")
	assert.Contains(t, report, "if you accept the error:")
	assert.NotContains(t, report, secret)
}
