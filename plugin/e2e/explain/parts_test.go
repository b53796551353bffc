package explain

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

const (
	leftovers = "../../../examples/nodepool/leftovers.yaml"
	leftover  = "secret/user-data-workers-e83f09a1"
)

func TestSecretIsJudged(t *testing.T) {
	const oldest = "    name: user-data-workers-e83f09a1\n"
	const created = oldest + "    namespace: clusters-shop\n    creationTimestamp: "
	const secrets = "apiVersion: v1\nkind: SecretList\n"
	const copyOfMachine = `apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata: {name: workers-x4vzt-m2wlp, namespace: clusters-shop}
spec: {bootstrap: {dataSecretName: user-data-workers-e83f09a1}}
---
`
	for name, c := range map[string]struct {
		secret string
		edits  []string
		want   string
	}{
		"an unreferenced leftover": {secret: leftover, want: "yes"},
		"the current token":        {secret: "secret/token-workers-9c41e7a2", want: "no"},
		"named by an empty set":    {secret: "secret/user-data-workers-5d20b6f8", want: "no"},
		"its token is referenced":  {leftover, []string{"dataSecretName: user-data-workers-5d20b6f8", "dataSecretName: token-workers-e83f09a1"}, "no"},
		"a second copy names it":   {leftover, []string{secrets, copyOfMachine + secrets}, "no"},
		"a key stands twice":       {leftover, []string{"  spec: {version: 4.18.10,", "  spec: {version: 4.18.8, version: 4.18.10,"}, "unknown"},
		"saved after the pool":     {leftover, []string{created + `"2026-07-01`, created + `"2026-09-20`}, "unknown"},
		"some Machines":            {leftover, []string{"kind: MachineList", "kind: List"}, "unknown"},
		"some MachineSets":         {leftover, []string{"kind: MachineSetList", "kind: List"}, "unknown"},
		"some MachineDeployments":  {leftover, []string{"kind: MachineDeploymentList", "kind: List"}, "unknown"},
		"paused":                   {leftover, []string{"  clusterName: shop\n", "  clusterName: shop\n  pausedUntil: \"true\"\n"}, "unknown"},
		"blocked":                  {leftover, []string{`{type: Ready, status: "True"`, `{type: ValidMachineConfig, status: "False"`}, "unknown"},
		"without machines":         {leftover, []string{"{type: KubeVirt}", "{type: None}"}, "unknown"},
		"without its NodePool":     {leftover, []string{"kind: NodePool", "kind: Other"}, "unknown"},
		"another Secret":           {"secret/user-data-workers-e83f09a1-userdata", []string{oldest, "    name: user-data-workers-e83f09a1-userdata\n"}, "unknown"},
	} {
		t.Run(name, func(t *testing.T) {
			code, output := program.Explain(t, textedit.All(fixture.Read(t, leftovers), c.edits...), c.secret)
			assert.Equal(t, program.ExitOK, code)
			assert.Contains(t, output, "Safe to delete: "+c.want+"\n")
		})
	}
}

func TestSecretPageHasNoData(t *testing.T) {
	const data = "c2VjcmV0LXZhbHVlLW9mLXRoZS1wb29s"
	input := strings.ReplaceAll(fixture.Read(t, leftovers), "  kind: Secret\n", "  kind: Secret\n  data: {value: "+data+"}\n")

	for _, format := range []string{"table", "wide", "json", "yaml"} {
		_, output := program.Explain(t, input, leftover, "-o", format)
		assert.Contains(t, output, "yes")
		assert.NotContains(t, output, data)
		assert.NotContains(t, output, "secret-value-of-the-pool")
	}
}

func TestWrongRequestsForParts(t *testing.T) {
	for args, want := range map[string]string{
		"secret/none":              `secret "none" not found`,
		"machine/none":             `machine "none" not found`,
		leftover + " np/workers":   "either Secrets or pools",
		leftover + " -o name":      "cannot show the answer about a Secret",
		leftover + " -n elsewhere": "not found",
	} {
		code, output := program.Explain(t, fixture.Read(t, leftovers), strings.Fields(args)...)
		assert.Equal(t, program.ExitFailed, code, args)
		assert.Contains(t, output, want)
	}
}

func TestNamespaceNamedLikeAKindStillHoldsPools(t *testing.T) {
	input := strings.ReplaceAll(fixture.Read(t, leftovers), "clusters", "machines")
	_, output := program.Explain(t, input, "machines/workers")
	assert.True(t, strings.HasPrefix(output, "NodePool machines/workers  Healthy"), output)
}

func TestMachineComesFirst(t *testing.T) {
	for _, name := range []string{"machine/birch-cp-n", "Machine/fleet/birch-cp-n", "machines birch-cp-n"} {
		args := append(strings.Fields(name), "--now", "2026-12-14T12:00:00Z")
		_, output := program.Explain(t, incident(t, "etcd-member-left-a"), args...)
		assert.Regexp(t, `^KubeadmControlPlane fleet/birch-cp  Stuck.*\n.*\n\nMachine birch-cp-n\n  It is in phase Provisioned.*The pool is waiting for this Machine.\n\nCause`, output)
	}
}

func TestLivePartsInEitherNamespace(t *testing.T) {
	s := fakekube.New(t)
	s.Add(t, strings.NewReplacer("v1beta2", "v1beta1", "upToDateReplicas", "updatedReplicas").Replace(asDocuments(t, leftovers)))

	for _, where := range [][]string{{"-n", "clusters"}, {"-n", "clusters-shop"}, {"-A"}} {
		explain := func(name string) string {
			got := program.RunLive(t, s.Kubeconfig(t, "", "east"), slices.Concat([]string{"explain", name, "--now", "2026-09-20T10:30:00Z"}, where)...)
			return got.Stdout + got.Stderr
		}
		assert.Contains(t, explain(leftover), "Safe to delete: yes", where)
		assert.Contains(t, explain("machine/workers-x4vzt-b8n5c"), "\nMachine workers-x4vzt-b8n5c\n", where)
	}
}

func TestLiveNodeIsFoundThroughItsMachine(t *testing.T) {
	s := fakekube.New(t)
	input := strings.ReplaceAll(fixture.Read(t, leftovers), "nodeRef: {name: workers-x4vzt-b8n5c}", "nodeRef: {name: ip-10-0-4-7}")
	file := filepath.Join(t.TempDir(), "input.yaml")
	require.NoError(t, os.WriteFile(file, []byte(input), 0o600))
	s.Add(t, strings.NewReplacer("v1beta2", "v1beta1", "upToDateReplicas", "updatedReplicas").Replace(asDocuments(t, file)))
	kubeconfig := s.Kubeconfig(t, "", "east")

	for _, where := range []string{"--namespace=clusters", "--namespace=clusters-shop", "-A"} {
		t.Run(where, func(t *testing.T) {
			got := program.RunLive(t, kubeconfig, "explain", "node/ip-10-0-4-7", "--now", "2026-09-20T10:30:00Z", where)
			assert.Contains(t, got.Stdout, "\nMachine workers-x4vzt-b8n5c\n", got.Stderr)

			got = program.Run(t, "__complete", "explain", "--kubeconfig", kubeconfig, "--cache-dir", t.TempDir(), where, "node/ip")
			assert.Contains(t, got.Stdout, "node/ip-10-0-4-7\n")
		})
	}
	for _, request := range s.Requests() {
		assert.NotContains(t, request, "/nodes")
	}
}

// asDocuments has each object of a file as a document of its own.
func asDocuments(t *testing.T, file string) string {
	t.Helper()
	return documents(t, dump{file: file}.objects(t))
}

var printedCommand = regexp.MustCompile(`kubectl rollout-pin (\w[^\n;]*)`)

// printedCommands are the arguments of the commands in an output.
func printedCommands(output string) [][]string {
	var commands [][]string
	for _, match := range printedCommand.FindAllStringSubmatch(output, -1) {
		commands = append(commands, strings.Fields(match[1]))
	}
	return commands
}

func TestCommandsThatExplainPrintsFindTheirObject(t *testing.T) {
	blocked := strings.Replace(fixture.Read(t, leftovers), `{type: Ready, status: "True"`, `{type: ValidMachineConfig, status: "False"`, 1)
	_, output := program.Explain(t, blocked, leftover)
	commands := printedCommands(output)
	require.Len(t, commands, 1)
	_, output = program.Explain(t, blocked, commands[0][1:]...)
	assert.Contains(t, output, "NodePool clusters/workers")

	printed := 0
	for _, d := range sweep.Sample(t, dumps(t), func(d dump) string { return d.name }) {
		input := []string{"-f", d.file, "--now", d.now, "--fail-on", "never"}
		for _, command := range printedCommands(program.Run(t, append([]string{"explain", "-o", "wide"}, input...)...).Stdout) {
			printed++
			for i, argument := range command {
				if argument == "NEW" || argument == "DUMP" { // The user fills these in.
					command[i] = d.file
				}
			}
			got := program.Run(t, append(command, input...)...)
			assert.Equal(t, program.ExitOK, got.Code, "%s: %s: %s", d.name, command, got.Stderr)
			assert.NotEmpty(t, got.Stdout, d.name)
		}
	}
	if sweep.IsWhole() {
		assert.Positive(t, printed)
	}
}

func TestCommandsThatWaitPrintsFindTheirObject(t *testing.T) {
	for file, name := range map[string]string{
		casetest.Dir(t, "cluster-without-pools-a") + "/dump.yaml":  "cluster/prod/ml",
		casetest.Dir(t, "eviction-advice-first-a") + "/input.yaml": "md/fleet/elm-workers",
		casetest.Dir(t, "etcd-member-left-a") + "/input.yaml":      "kcp/fleet/birch-cp",
	} {
		s := fixture.ClusterAPIServer(t)
		served := slices.DeleteFunc(dump{file: file}.objects(t), func(o object) bool {
			return !slices.ContainsFunc(s.Kinds, func(k fakekube.Kind) bool { return k.Kind == o.GetKind() })
		})
		s.Add(t, strings.ReplaceAll(documents(t, served), "2026-1", "2020-1")) // wait goes by the real time

		waited := program.RunLive(t, s.Kubeconfig(t, "", "east"), "wait", name, "--timeout", "1ms") // The first poll always completes.
		commands := printedCommands(waited.Stdout)
		require.NotEmpty(t, commands, waited.Stdout+waited.Stderr)

		for _, command := range commands {
			got := program.Run(t, append(command, "--cache-dir", t.TempDir(), "--fail-on", "never")...)
			assert.Equal(t, program.ExitOK, got.Code, got.Stderr)
			assert.Regexp(t, `^\w+ `+name[strings.Index(name, "/")+1:]+`  Stuck`, got.Stdout)
		}
	}
}

func TestClusterWithoutPoolsInEveryFormat(t *testing.T) {
	input := fixture.Read(t, casetest.Dir(t, "cluster-without-pools-a")+"/dump.yaml")
	for _, format := range program.FormatNames("explain") {
		code, output := program.Explain(t, input, "cluster/ml", "-o", format, "--now", "2026-12-01T10:00:00Z", "--fail-on", "warning")
		assert.Equal(t, program.ExitFindings, code, "%s: %s", format, output)
	}
}

func TestRulesExplainAState(t *testing.T) {
	for _, format := range []string{"text", "json", "markdown"} {
		assert.Contains(t, program.Run(t, "rules", "explain", "ManagementDrift", "-o", format).Stdout, "waits for the next rollout")
	}
}

func TestDemoSaysWhatItAssumes(t *testing.T) {
	assert.Contains(t, program.Run(t, "explain", "--demo", "np/web").Stderr, "includes NodePool hashes")
	assert.NotContains(t, program.Run(t, "explain", "--demo", "md/shop-web").Stderr, "includes NodePool hashes")
}
