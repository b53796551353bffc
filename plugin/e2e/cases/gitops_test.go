package cases

import (
	"encoding/json"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var repositories = flag.Int("repositories", 60, "how many random repositories TestGateOnRandomRepositories edits")

// The gate fails if a random edit rolls or removes a pool, and only then. --changed-only
// gives the same answers, with a cold cache and with a warm one.
func TestGateOnRandomRepositories(t *testing.T) {
	sample, err := os.ReadFile(filepath.Join(root, "check-topology/c01-variable-in-worker-patch/base/all.yaml"))
	require.NoError(t, err)
	_, class, _ := strings.Cut(string(sample), "---\n")
	for i := range uint64(sweep.Size(*repositories)) {
		t.Run(fmt.Sprint("seed-", *seed+i), func(t *testing.T) {
			t.Parallel()
			r := rand.New(rand.NewPCG(*seed+i, 0))
			before := newGitops(r)
			after := before.edit(r)
			if r.IntN(2) == 0 {
				after = after.edit(r)
			}
			t.Logf("before %v\nafter  %v", before, after)
			dir := commitAndEdit(t, before.files(class), after.files(class))
			source := "--source=" + chartsURL + "=" + writeFiles(t, publishedCharts(class))
			full := runGate(t, dir, source)
			narrow := runGate(t, dir, source, "--changed-only")
			require.Equal(t, narrow, runGate(t, dir, source, "--changed-only"), "with a warm cache")

			want, got := before.disrupted(after), full.disrupted()
			blocked := len(got) > 0
			if after.registry != before.registry && got["release-name"] == "rolls" {
				delete(got, "release-name") // a chart that nothing uses is rendered with its defaults
			}
			require.Equal(t, want, got)
			require.Equal(t, blocked, full.code == 1, "%v", full.errors())
			require.Equal(t, full.disrupted(), narrow.disrupted())
			require.Equal(t, full.errors(), narrow.errors())
			require.Subset(t, full.Rollouts, narrow.Rollouts)
		})
	}
}

func commitAndEdit(t *testing.T, before, after map[string]string) string {
	sides, dir := map[string]string{}, t.TempDir()
	for side, files := range map[string]map[string]string{"before": before, "after": after} {
		for name, text := range files {
			sides[side+"/"+name] = text
		}
	}
	makeRepository(t, writeFiles(t, sides), dir, nil)
	return dir
}

// writeFiles returns a new folder with the files.
func writeFiles(t *testing.T, files map[string]string) string {
	dir := t.TempDir()
	for name, text := range files {
		name = filepath.Join(dir, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o755))
		require.NoError(t, os.WriteFile(name, []byte(text), 0o600))
	}
	return dir
}

type gateReport struct {
	code               int
	Rollouts, Findings []map[string]any
}

func runGate(t *testing.T, dir string, flags ...string) gateReport {
	a, err := pool.run(request{dir, append([]string{"check", "-f", ".", "--base-ref", "HEAD", "--no-rollout", "-o", "json"}, flags...), nil})
	require.NoError(t, err)
	report := gateReport{code: a.Code}
	require.NoError(t, json.Unmarshal(a.Stdout, &report), "%s", a.Stderr)
	return report
}

func (r gateReport) disrupted() map[string]string {
	out := map[string]string{}
	for _, pool := range r.Rollouts {
		switch name := fmt.Sprint(pool["cluster"]); {
		case pool["how"] == "Deleted":
			out[name] = "vanishes"
		case pool["rolls"] == "yes":
			out[name] = "rolls"
		case pool["rolls"] != "no":
			out[name] = fmt.Sprint(pool["rolls"])
		}
	}
	return out
}

func (r gateReport) errors() []map[string]any {
	return lists.Filter(r.Findings, func(f map[string]any) bool { return f["severity"] == "error" })
}
