package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

func TestReference(t *testing.T) {
	t.Chdir("../..")
	outputs, err := jsonOutputs()
	require.NoError(t, err)
	shapes := map[string]*shape{}
	for _, output := range outputs {
		for _, command := range output.commands {
			shapes[command] = output.shape
		}
	}
	t.Setenv("KUBECONFIG", os.DevNull)
	root := plugin.NewRootCommand("kubectl rollout-pin", genericiooptions.IOStreams{})

	t.Run("is fresh", func(t *testing.T) {
		pages, err := referencePages(outputs)
		require.NoError(t, err)
		for name, want := range pages {
			got, err := os.ReadFile("docs/" + name)
			require.NoError(t, err)
			assert.Equal(t, string(want), string(got), "docs/%s is out of date; run: go run ./cmd/gen docs", name)
		}
	})
	t.Run("has the JSON of every command", func(t *testing.T) {
		for queue := root.Commands(); len(queue) > 0; queue = slices.Concat(queue[1:], queue[0].Commands()) {
			if output := queue[0].Flag("output"); output != nil && !output.Hidden && strings.Contains(output.Usage, "json") {
				assert.NotNil(t, shapes[commandName(queue[0])], "add %s to jsonOutputs", commandName(queue[0]))
			}
		}
	})
	t.Run("agrees with what the cases print", func(t *testing.T) {
		compared := 0
		for _, c := range sweep.Sample(t, jsonCases(t), func(c jsonCase) string { return c.dir }) {
			cmd, _, err := root.Find(c.args)
			require.NoError(t, err, c.dir)
			if doc := c.run(t); doc != nil {
				assert.Empty(t, mismatches("", doc, shapeOf(doc, commandName(cmd), shapes)), c.dir)
				compared++
			}
		}
		assert.Greater(t, compared, sweep.Size(100))
	})
}

func TestFlagTableNamesOnlyEqualFlagsOfCheck(t *testing.T) {
	check, other := pflag.NewFlagSet("check", pflag.ContinueOnError), pflag.NewFlagSet("other", pflag.ContinueOnError)
	check.Bool("fetch", false, "download")
	other.Bool("fetch", false, "download")
	check.String("output", "table", "format")
	other.String("output", "json", "format")
	want := "| Flag | Description |\n|---|---|\n| `--output string` | format (default `json`) |\n\nThese flags have the same meaning as for [check](check.md#flags): `--fetch`.\n"
	assert.Equal(t, want, flagTable(other, check))
}

func TestListsInHelpBecomeMarkdownLists(t *testing.T) {
	help := "Name a pool:\n  md/NAME  a MachineDeployment\n  np/NAME  a NodePool"

	assert.Equal(t, "Name a pool:\n\n- `md/NAME`: a MachineDeployment\n- `np/NAME`: a NodePool", descriptionMarkdown(help))
}

func TestHandwrittenSectionsAreKept(t *testing.T) {
	file := filepath.Join(t.TempDir(), "wait.md")
	const sections = "\n## Events\n\nOne on each line.\n\n"

	require.NoError(t, os.WriteFile(file, []byte("# wait\n"+handwrittenStart+sections+handwrittenEnd+"## JSON\n"), 0o600))
	got, err := handwrittenSections(file)
	require.NoError(t, err)
	assert.Equal(t, sections, got)

	require.NoError(t, os.WriteFile(file, []byte("# wait\n"+handwrittenStart+sections), 0o600))
	_, err = handwrittenSections(file)
	assert.ErrorContains(t, err, "wait.md: put the handwritten sections between", "writing this page again would lose text")
}

func shapeOf(doc any, command string, shapes map[string]*shape) *shape {
	if fields, ok := doc.(map[string]any); ok && fields["kind"] == "ExplainReport" {
		return shapes["explain"] // also from report merge
	}
	return shapes[command]
}

// mismatches lists the paths of a value that a shape lacks, or gives another type.
func mismatches(path string, value any, s *shape) (found []string) {
	if s == nil {
		return []string{path}
	}
	if value == nil || s.kind == jsonAny {
		return nil
	}
	var kind jsonKind
	switch value := value.(type) {
	case map[string]any:
		kind = jsonObject
		if s.kind == jsonMap {
			kind = jsonMap
		}
		for key, v := range value {
			found = append(found, mismatches(path+"."+key, v, cmp.Or(s.fields[key], s.element))...)
		}
	case []any:
		kind = jsonList
		for _, v := range value {
			found = append(found, mismatches(path+"[]", v, s.element)...)
		}
	case string:
		kind = jsonString
	case float64:
		kind = jsonNumber
	case bool:
		kind = jsonBoolean
	}
	if kind != s.kind {
		found = append(found, path)
	}
	return found
}

type jsonCase struct {
	dir  string
	args []string
}

// jsonCases are the cases without git whose first run prints JSON.
func jsonCases(t *testing.T) []jsonCase {
	t.Helper()
	files, err := filepath.Glob("testdata/cases/*/*/case.json")
	require.NoError(t, err)
	var cases []jsonCase
	for _, file := range files {
		var c struct {
			Git  bool
			Runs []struct{ Args []string }
		}
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		require.NoError(t, json.Unmarshal(text, &c), file)
		args := c.Runs[0].Args
		if i := slices.Index(args, "-o"); !c.Git && i >= 0 && args[i+1] == "json" {
			cases = append(cases, jsonCase{filepath.Dir(file), args})
		}
	}
	return cases
}

// run returns nil if the case is about an error.
func (c jsonCase) run(t *testing.T) (doc any) {
	t.Run(c.dir, func(t *testing.T) {
		// In place, every case would read this whole repository as its context.
		dir := t.TempDir()
		require.NoError(t, os.CopyFS(dir, os.DirFS(c.dir)))
		t.Chdir(dir)
		var stdout bytes.Buffer
		plugin.Main(t.Context(), append([]string{"kubectl-rollout_pin"}, c.args...), strings.NewReader(""), &stdout, &bytes.Buffer{})
		_ = json.Unmarshal(stdout.Bytes(), &doc)
	})
	return doc
}
