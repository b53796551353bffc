package cases

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"hash/fnv"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
)

var sampled = flag.Int("sample", 60, "how many cases the tests of properties take; -seed chooses them")

// sampleCase is the first run of check in a case.
type sampleCase struct {
	testCase
	name, dir string
	args      []string
}

// sampleCases draws cases that run check on files.
func sampleCases(t *testing.T, wanted func(sampleCase) bool) []sampleCase {
	var out []sampleCase
	for _, found := range shuffledCases(t, 1, anyCase) {
		definition, err := load(found.Dir)
		require.NoError(t, err)
		c := sampleCase{testCase: definition, name: filepath.Base(filepath.Dir(found.Dir)) + "/" + found.Name, dir: found.Dir}
		first := slices.IndexFunc(c.Runs, func(r run) bool { return r.Args[0] == "check" && r.Stdin == "" && !slices.Contains(r.Args, "--fetch") })
		if first < 0 {
			continue
		}
		c.args = slices.Concat(c.Runs[first].Args, []string{"-o", "json"})
		if wanted(c) {
			out = append(out, c)
		}
		if len(out) == sweep.Size(*sampled) {
			break
		}
	}
	require.NotEmpty(t, out)
	return out
}

// checkOut prepares the folder in which a case runs, from the case's folder or a copy of it.
func (c sampleCase) checkOut(t *testing.T, from string) string {
	dir := t.TempDir()
	if c.Git {
		makeRepository(t, from, dir, c.Symlinks)
	} else {
		require.NoError(t, os.CopyFS(dir, os.DirFS(from)))
	}
	return dir
}

// TestShortcuts: verdicts are the same without any shortcut, and for any order of the pools.
func TestShortcuts(t *testing.T) {
	for _, c := range sampleCases(t, func(c sampleCase) bool { return len(topologyFiles(t, c.dir)) > 0 }) {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			dir := c.checkOut(t, c.dir)
			want := verdictsOf(t, dir, slices.Concat([]string{withoutShortcuts}, c.args))
			assert.Equal(t, want, verdictsOf(t, dir, c.args), "with shortcuts")

			reordered := t.TempDir()
			require.NoError(t, os.CopyFS(reordered, os.DirFS(c.dir)))
			for _, file := range topologyFiles(t, reordered) {
				reorderPools(t, file)
			}
			assert.Equal(t, want, verdictsOf(t, c.checkOut(t, reordered), c.args), "reordered")
		})
	}
}

func verdictsOf(t *testing.T, dir string, args []string) []string {
	a, err := pool.run(request{dir, args, nil})
	require.NoError(t, err)
	out := []string{fmt.Sprint("exit code ", a.Code)}
	if a.Code == 2 {
		return out
	}
	var report struct {
		Rollouts []struct {
			Kind, Namespace, Cluster, Name, Pool, Rolls, How string
			Machines                                         json.Number
		}
	}
	require.NoError(t, json.Unmarshal(a.Stdout, &report))
	for _, r := range report.Rollouts {
		out = append(out, fmt.Sprint(r))
	}
	return out
}

// topologyFiles are the files that list the workers of a topology or a class.
func topologyFiles(t *testing.T, dir string) []string {
	var out []string
	require.NoError(t, filepath.WalkDir(dir, func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || !strings.HasSuffix(name, ".yaml") {
			return err
		}
		text, err := os.ReadFile(name)
		if bytes.Contains(text, []byte("machineDeployments:")) || bytes.Contains(text, []byte("machinePools:")) {
			out = append(out, name)
		}
		return err
	}))
	return out
}

// reorderPools sorts the pools of each topology by a seeded hash of their names, so that all
// files agree. It moves lines, and leaves a list alone unless each entry has lines of its own.
func reorderPools(t *testing.T, file string) {
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	if bytes.Contains(text, []byte("hold-upgrade-sequence")) {
		return // it holds the pools that follow, too
	}
	lines := strings.SplitAfter(strings.TrimSuffix(string(text), "\n")+"\n", "\n")
	for _, doc := range documents(t, file) {
		for _, lane := range []string{"machineDeployments", "machinePools"} {
			list := get(doc, "spec", "topology", "workers", lane)
			if list.Kind == yaml.SequenceNode && list.Style != yaml.FlowStyle && len(list.Content) > 1 {
				reorderEntries(lines, list)
			}
		}
	}
	require.NoError(t, os.WriteFile(file, []byte(strings.Join(lines, "")), 0o600))
}

func reorderEntries(lines []string, list *yaml.Node) {
	type entry struct {
		rank  uint32
		lines []string
	}
	var entries []entry
	start := list.Content[0].Line - 1
	for _, item := range list.Content {
		end := item.Line
		for end < len(lines) && strings.HasPrefix(lines[end], strings.Repeat(" ", list.Column)) {
			end++
		}
		hash := fnv.New32a()
		_, _ = fmt.Fprint(hash, get(item, "name").Value, *seed, "pool")
		entries = append(entries, entry{hash.Sum32(), slices.Clone(lines[item.Line-1 : end])})
		if item.Line-1 != start || strings.ContainsAny(strings.Join(lines[start:end], ""), "&*") {
			return
		}
		start = end
	}
	slices.SortStableFunc(entries, func(a, b entry) int { return int(a.rank>>1) - int(b.rank>>1) })
	at := list.Content[0].Line - 1
	for _, e := range entries {
		at += copy(lines[at:], e.lines)
	}
}
