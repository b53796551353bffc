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

var releases = []string{"12d69e9", "7a12dc3", "da6a74e", "4db4e69", "4e98923c", "aba6c137", "a849c227", "46caf007", "ee3c21fc", "72be0792", "fed95188", "716f5847", "fbd96e672", "31da7ae4e", "261277af3", "d5236963e", "bd2d57bf3", "7df7c81aa", "7c92a468f", "e73701401", "5372ac1c5"}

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
	for _, release := range releases {
		for _, line := range lines(t, filepath.Join("testdata", release, "commands.txt")) {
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
}

func TestRuleIDs(t *testing.T) {
	var ids []string
	for _, release := range releases {
		ids = append(ids, lines(t, filepath.Join("testdata", release, "rules.txt"))...)
	}
	slices.Sort(ids)
	for _, id := range slices.Compact(ids) {
		expect(t, 0, "rules explain "+id)
	}
}

// Together the runs in json-runs.txt print every field of json-fields.txt. If a corrected
// answer no longer has a field, add a run that does.
func TestJSONFields(t *testing.T) {
	fieldsOfRun := map[string]map[string]bool{} // Most runs are recorded for several releases.
	for _, release := range releases[1:] {
		printed := map[string]bool{}
		for _, line := range lines(t, filepath.Join("testdata", release, "json-runs.txt")) {
			if fieldsOfRun[line] == nil {
				fieldsOfRun[line] = printedFields(t, line)
			}
			maps.Copy(printed, fieldsOfRun[line])
		}
		recorded := lines(t, filepath.Join("testdata", release, "json-fields.txt"))
		assert.Empty(t, slices.DeleteFunc(recorded, func(field string) bool { return printed[field] }), release)
	}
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
