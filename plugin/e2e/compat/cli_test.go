package compat

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// expect runs a command line, requires an exit code and returns standard output.
func expect(t *testing.T, code int, line string) string {
	t.Helper()
	got := program.Run(t, strings.Fields(line)...)
	assert.Equal(t, code, got.Code, "%s\n%s%s", line, got.Stdout, got.Stderr)
	return got.Stdout
}

// enter changes into a copy of the directories.
func enter(t *testing.T, dirs ...string) {
	t.Helper()
	work := t.TempDir()
	for _, dir := range dirs {
		require.NoError(t, os.CopyFS(work, os.DirFS(dir)))
	}
	t.Chdir(work)
}

// enterCase changes into a copy of a case. One with the folders before and after becomes
// a repository, in which the first is committed and the second is the work tree. A folder
// earlier is the commit before those.
func enterCase(t *testing.T, dir string) {
	t.Helper()
	dir, err := filepath.Abs(dir)
	require.NoError(t, err)
	if _, err := os.Stat(filepath.Join(dir, "before")); err != nil {
		enter(t, dir)
		return
	}
	git := func(args ...string) {
		out, err := exec.Command("git", args...).CombinedOutput()
		require.NoError(t, err, "%s", out)
	}
	enter(t)
	git("init", "-q", "-b", "main")
	for _, commit := range []string{"earlier", "before"} {
		files := filepath.Join(dir, commit)
		if _, err := os.Stat(files); err != nil {
			continue
		}
		require.NoError(t, os.CopyFS(".", os.DirFS(files)))
		git("add", "-A", "-f")
		git("commit", "-qm", commit)
		git("rm", "-rq", ".")
	}
	require.NoError(t, os.CopyFS(".", os.DirFS(filepath.Join(dir, "after"))))
	git("add", "-A", "-f")
}

func TestCommandsAndFlags(t *testing.T) {
	rootCommand := plugin.NewRootCommand("rollout-pin", genericiooptions.IOStreams{Out: io.Discard, ErrOut: io.Discard})
	isFlag := func(word string) bool { return strings.HasPrefix(word, "-") }
	for _, line := range lines(t, "testdata/interface/commands.txt") {
		path := slices.DeleteFunc(strings.Fields(line), isFlag)
		cmd, unknown, err := rootCommand.Find(path)
		require.NoError(t, err)
		require.Empty(t, unknown, "command %s was removed", path)
		cmd.Flags().AddFlagSet(cmd.InheritedFlags())
		for _, name := range strings.Fields(line)[len(path):] {
			flag := cmd.Flags().Lookup(strings.TrimPrefix(name, "--"))
			if !strings.HasPrefix(name, "--") {
				flag = cmd.Flags().ShorthandLookup(name[1:])
			}
			assert.NotNil(t, flag, "flag %s of %s was removed", name, path)
		}
	}
}

func TestRuleIDs(t *testing.T) {
	for _, id := range lines(t, "testdata/interface/rules.txt") {
		expect(t, 0, "rules explain "+id)
	}
}

// Together the runs in json-runs.txt print every field of json-fields.txt. If a corrected
// answer no longer has a field, add a run that does.
func TestJSONFields(t *testing.T) {
	printed := map[string]bool{}
	for _, line := range lines(t, "testdata/interface/json-runs.txt") {
		maps.Copy(printed, printedFields(t, line))
	}
	recorded := lines(t, "testdata/interface/json-fields.txt")
	assert.Empty(t, slices.DeleteFunc(recorded, func(field string) bool { return printed[field] }))
}

// printedFields runs a line of json-runs.txt.
func printedFields(t *testing.T, line string) map[string]bool {
	printed := map[string]bool{}
	dir, args, _ := strings.Cut(line, " ")
	t.Run(dir, func(t *testing.T) {
		enterCase(t, filepath.Join(root, "testdata", "cases", dir))
		got := program.Run(t, strings.Fields(args)...)
		var report any
		require.NoError(t, json.Unmarshal([]byte(got.Stdout), &report), got.Stderr)
		collectFields(printed, strings.Fields(args)[0], report)
	})
	return printed
}

func collectFields(into map[string]bool, path string, value any) {
	switch value := value.(type) {
	case map[string]any:
		for key, field := range value {
			collectFields(into, path+"."+key, field)
		}
	case []any:
		for _, item := range value {
			collectFields(into, path+"[]", item)
		}
	default:
		into[fmt.Sprintf("%s %T", path, value)] = true
	}
}
