package cases

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// TestNoCommandIsSplit takes the commands and URLs from each report or error in a pipe, where nothing is
// wrapped, and looks for them on a terminal. Most reports have none in a long line, and so need no second run.
func TestNoCommandIsSplit(t *testing.T) {
	const columns = 80
	for _, found := range sweep.Sample(t, casetest.Select(t, 1, anyCase), casetest.Case.String) {
		t.Run(found.Name, func(t *testing.T) {
			t.Parallel()
			c, err := load(found.Dir)
			require.NoError(t, err)

			for _, r := range sweep.Sample(t, reportingRuns(c), func(r run) string { return strings.Join(r.Args, " ") }) {
				command := prepareRun(t, found.Dir, c, r)
				piped, err := run{Env: r.Env}.execute(t, command)
				require.NoError(t, err)
				lines := strings.Split(string(piped.Stdout)+string(piped.Stderr), "\n")
				commands := lists.FlatMap(lists.Filter(lines, func(line string) bool { return len(line) > columns }), commandsInProse)
				if len(commands) == 0 {
					continue
				}

				shown, err := run{Env: r.Env, Terminal: columns}.execute(t, command)
				require.NoError(t, err)
				assert.Empty(t, splitCommands(commands, string(shown.Stdout)), "%s\n%s", strings.Join(r.Args, " "), shown.Stdout)
			}
		})
	}
}

const programs = `(?:kubectl|oc|git|helm|flux|argocd|kustomize|terraform|tofu|clusterctl)`

// pastedText finds commands by the words before them, so that it does not share the product's list of subcommands.
var pastedText = regexp.MustCompile("(?m)`(" + programs + " [^`\n]+)`" +
	`|(?:[rR]un|:) (` + programs + ` [a-z-]+ (?:\S*[^\s,;.] ){0,3}-.*?)(?:[,;.] | (?:after|and|before|in|on|or|to|with) |$)` +
	`|\S (kubectl(?: \S*[^\s,;.:]){2,3})$` +
	`|(https?://\S+)`)

func commandsInProse(text string) []string {
	return lists.Distinct(lists.Map(pastedText.FindAllStringSubmatch(text, -1), func(groups []string) string { return strings.Join(groups[1:], "") }))
}

// splitCommands returns the commands that the screen has more often if its line breaks are ignored.
func splitCommands(commands []string, screen string) []string {
	withoutSpace := func(text string) string { return strings.Join(strings.Fields(text), "") }
	joined := withoutSpace(screen)
	return lists.Filter(commands, func(command string) bool {
		return strings.Count(joined, withoutSpace(command)) > strings.Count(screen, command)
	})
}

func TestSplitCommandsAreFound(t *testing.T) {
	for command, screen := range map[string]string{
		"kubectl logs -n capa deployment/capa": "Read the logs: kubectl logs -n capa\n  deployment/capa",
		"kubectl get events -n prod":           "run kubectl get events\n  -n prod to see why",
		"kubectl get nodes":                    "In the workload cluster: kubectl get\n  nodes",
		"git fetch --unshallow":                "run `git\n  fetch --unshallow`, or clone again",
	} {
		t.Run(command, func(t *testing.T) {
			piped := strings.ReplaceAll(screen, "\n ", "")
			assert.Equal(t, []string{command}, splitCommands(commandsInProse(piped), screen))
			assert.Empty(t, splitCommands(commandsInProse(piped), piped))
		})
	}
}
