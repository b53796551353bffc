package explain

import (
	"encoding/json"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// commandInText ends where the sentence goes on. The hostile names below have no such punctuation.
var commandInText = regexp.MustCompile(`kubectl [a-z].*?(?:[;,] [a-z]+ |$)`)

// commandsIn returns the commands in the strings of a JSON report.
func commandsIn(t *testing.T, report string) []string {
	t.Helper()
	var commands []string
	decoder := json.NewDecoder(strings.NewReader(report))
	for token, err := decoder.Token(); err == nil; token, err = decoder.Token() {
		if text, ok := token.(string); ok {
			commands = append(commands, commandInText.FindAllString(text, -1)...)
		}
	}
	require.NotEmpty(t, commands, report)
	return lists.Map(lists.Distinct(commands), func(c string) string { return regexp.MustCompile(`[;,] [a-z]+ $`).ReplaceAllString(c, "") })
}

func TestNamesFromADumpStayTextInCommands(t *testing.T) {
	// Advice has placeholders such as {logs}, whose text could end the quotes around a name.
	const hostile = "x{logs}$(touch ran)`touch ran`'y"
	bash := realtest.Program(t, "bash")

	for name, test := range map[string]struct{ file, now string }{
		"NodePools":   {file: sampleFile(t), now: "2026-09-20T10:30:00Z"},
		"Cluster API": {file: casetest.Dir(t, "slow-instance-loop") + "/old.yaml", now: slowInstanceTime},
		"in place":    {file: casetest.Dir(t, "in-place-progress") + "/dump.yaml", now: "2027-01-14T09:00:00Z"},
	} {
		t.Run(name, func(t *testing.T) {
			var objects []string
			for _, o := range (dump{file: test.file}).objects(t) {
				if o.GetKind() == "MachineSet" && name == "Cluster API" {
					continue // The report then asks for it.
				}
				o.SetNamespace(hostile + o.GetNamespace())
				if owner, found := o.GetAnnotations()["hypershift.openshift.io/nodePool"]; found {
					annotations := o.GetAnnotations()
					annotations["hypershift.openshift.io/nodePool"] = hostile + owner
					o.SetAnnotations(annotations)
				}
				text, err := o.MarshalJSON()
				require.NoError(t, err)
				objects = append(objects, string(text))
			}

			got := program.RunWithInput(t, strings.Join(objects, "---\n"), "explain", "-A", "-f", "-", "--now", test.now, "-o", "json")
			commands := lists.Filter(commandsIn(t, got.Stdout), func(c string) bool { return strings.Contains(c, "touch ran") })
			require.NotEmpty(t, commands)

			for _, command := range commands {
				paste := exec.CommandContext(t.Context(), bash, "-c", `kubectl() { printf '%s\n' "$@"; }; `+command)
				paste.Dir = t.TempDir()
				arguments, err := paste.CombinedOutput()
				require.NoError(t, err, command)
				assert.Contains(t, string(arguments), hostile, command)
				assert.NoFileExists(t, filepath.Join(paste.Dir, "ran"), command)
			}
		})
	}
}

func TestCommandsForTheManagementClusterGetItsContext(t *testing.T) {
	objects := dump{file: casetest.Dir(t, "slow-instance-loop") + "/old.yaml"}.objects(t)
	objects = append(objects, dump{file: casetest.Dir(t, "in-place-progress") + "/dump.yaml"}.objects(t)...)

	s := fakekube.New(t)
	s.Kinds = nil
	for _, o := range objects {
		gvk := o.GroupVersionKind()
		kind := fakekube.Kind{Group: gvk.Group, Version: gvk.Version, Resource: strings.ToLower(gvk.Kind) + "s", Kind: gvk.Kind}
		if !slices.Contains(s.Kinds, kind) {
			s.Kinds = append(s.Kinds, kind)
		}
	}
	s.Add(t, documents(t, objects))
	kubeconfig := s.Kubeconfig(t, "", "east", "west 2")

	for name, test := range map[string]struct {
		flags       []string
		wantContext bool
	}{
		"the current context": {},
		"--context":           {flags: []string{"--context", "west 2"}, wantContext: true},
		"--contexts":          {flags: []string{"--contexts", "west 2"}, wantContext: true},
	} {
		t.Run(name, func(t *testing.T) {
			got := program.RunLive(t, kubeconfig, append([]string{"explain", "-A", "--now", "2027-01-14T09:00:00Z", "-o", "json"}, test.flags...)...)
			commands := commandsIn(t, got.Stdout)
			const inHostedCluster = "kubectl get pods -n racks-upgrade -o wide"
			require.Contains(t, commands, inHostedCluster)
			require.Greater(t, len(commands), 2)

			for _, command := range commands {
				assert.Equal(t, test.wantContext && command != inHostedCluster, strings.Contains(command, " --context 'west 2'"), command)
			}
		})
	}
}
