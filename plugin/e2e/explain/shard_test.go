package explain

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/demo"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report"
)

// ownPools are pools of Cluster API, one of them without its Cluster, and an accepted
// finding.
const ownPools = `
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: shop, namespace: team-%[1]d}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata: {name: shop-md-0, namespace: team-%[1]d, labels: {cluster.x-k8s.io/cluster-name: shop}}
spec: {clusterName: shop, replicas: 1, template: {spec: {version: v1.33.1}}}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata:
  name: left-%[1]d
  namespace: gone-%[1]d
  annotations: {rollout-pin.dev/ignore.rollout.blocked: nobody looks at it}
spec: {clusterName: gone, replicas: 1, template: {spec: {version: v1.33.1}}}
`

// fleetText is the sample several times, each in namespaces of its own.
func fleetText() string {
	var b strings.Builder
	for i := range 4 {
		b.WriteString("\n---\n" + strings.ReplaceAll(string(demo.NodePools), "clusters", fmt.Sprintf("fleet%d", i)))
		fmt.Fprintf(&b, ownPools, i)
	}
	return b.String()
}

// observations are left out of a shard's report, which has to fit a ConfigMap.
var observations = regexp.MustCompile(`\nAbnormal conditions and Events .*\n(  .*\n)+`)

// TestShardsMakeTheWhole: in every format the merged shards are, byte for byte, what one
// process writes.
func TestShardsMakeTheWhole(t *testing.T) {
	dir := t.TempDir()
	file, settings := filepath.Join(dir, "fleet.yaml"), filepath.Join(dir, "settings.yaml")
	require.NoError(t, os.WriteFile(file, []byte(fleetText()), 0o600))
	require.NoError(t, os.WriteFile(settings, []byte("ignore:\n- {rule: nodepool/paused, reason: one needs it}\n- {rule: nodepool/name-too-long, reason: nobody needs it}\n"), 0o600))
	explain := []string{"explain", "-f", file, "--now", demo.Time, "--config", settings}
	merge := []string{"report", "merge"}
	for i := range 5 {
		part := filepath.Join(dir, fmt.Sprintf("%d.json", 5-i))
		got := program.Run(t, append(slices.Clone(explain), "--shard", fmt.Sprintf("%d/5", i+1), "--report", "json="+part)...)
		require.Less(t, got.Code, program.ExitFailed, got.Stderr)
		merge = append(merge, part)
	}
	for _, f := range report.Formats() {
		if _, err := report.Lookup(f.Name, "report merge"); err != nil {
			continue
		}
		t.Run(f.Name, func(t *testing.T) {
			want := program.Run(t, append(slices.Clone(explain), "-o", f.Name)...)
			got := program.Run(t, append(slices.Clone(merge), "-o", f.Name)...)
			want.Stdout = observations.ReplaceAllString(want.Stdout, "")
			assert.Equal(t, want, got)
		})
	}
	assert.Contains(t, program.Run(t, append(explain, "-o", "json")...).Stdout, "suppression of nodepool/name-too-long matches no finding")

	got := program.Run(t, append(slices.Clone(merge[:2]), merge[3:]...)...)
	assert.Equal(t, program.ExitFailed, got.Code, "no whole answer")
	assert.Contains(t, got.Stdout, "some of the 5 shards have no report: 1")
	got = program.Run(t, append(merge, merge[2])...)
	assert.Contains(t, got.Stderr, "shard 1/5 was given twice")
}

// TestAnySplitMakesTheWhole: whatever the clusters, the number of shards and the order in
// which their reports come, the merged report is that of one process. (Only a page of a few
// pools has more: charts, which are drawn of the objects.)
func TestAnySplitMakesTheWhole(t *testing.T) {
	for seed := range uint64(5) {
		r := rand.New(rand.NewPCG(seed, 0))
		docs := strings.Split(fleetText(), "\n---\n")
		r.Shuffle(len(docs), func(i, j int) { docs[i], docs[j] = docs[j], docs[i] })
		dir, of := t.TempDir(), 1+r.IntN(9)
		file := filepath.Join(dir, "fleet.yaml")
		require.NoError(t, os.WriteFile(file, []byte(strings.Join(docs[:1+r.IntN(len(docs))], "\n---\n")), 0o600))
		explain := []string{"explain", "-f", file, "--now", demo.Time, "--fail-on", "never"}
		parts := make([]string, of)
		for i := range parts {
			parts[i] = filepath.Join(dir, fmt.Sprintf("%d.json", i))
			got := program.Run(t, append(slices.Clone(explain), "--shard", fmt.Sprintf("%d/%d", i+1, of), "--report", "json="+parts[i])...)
			require.Zero(t, got.Code, got.Stderr)
		}
		r.Shuffle(of, func(i, j int) { parts[i], parts[j] = parts[j], parts[i] })
		for _, format := range []string{"json", "table", "sarif"} {
			want := program.Run(t, append(slices.Clone(explain), "-o", format)...)
			got := program.Run(t, slices.Concat([]string{"report", "merge", "--fail-on", "never", "-o", format}, parts)...)
			assert.Equal(t, want, got, "seed %d, %d shards, %s", seed, of, format)
		}
	}
}

// TestLiveShards: each shard reads the namespaces of its clusters, and together they leave
// no pool out, also none whose cluster is gone.
func TestLiveShards(t *testing.T) {
	s := fakekube.New(t)
	s.Add(t, fleetText())
	kubeconfig := s.Kubeconfig(t, "", "east")
	names := func(args ...string) []string {
		got := program.RunLive(t, kubeconfig, append([]string{"explain", "-A", "--fail-on", "never", "-o", "json"}, args...)...)
		require.Zero(t, got.Code, got.Stderr)
		var doc struct {
			Items []struct {
				NodePool struct{ Namespace, Name string }
			}
			Pools []struct{ Namespace, Name string }
		}
		require.NoError(t, json.Unmarshal([]byte(got.Stdout), &doc))
		var out []string
		for _, p := range doc.Items {
			out = append(out, fmt.Sprint(p.NodePool))
		}
		for _, p := range doc.Pools {
			out = append(out, fmt.Sprint(p))
		}
		return out
	}
	want := names()
	assert.Contains(t, want, "{gone-2 left-2}")
	var all []string
	for i := range 3 {
		before := len(s.Requests())
		all = append(all, names("--shard", fmt.Sprintf("%d/3", i+1))...)
		for _, r := range s.Requests()[before:] {
			assert.False(t, i > 0 && strings.HasSuffix(strings.Split(r, "?")[0], "v1/secrets"), "secrets of everybody")
		}
	}
	slices.Sort(want)
	slices.Sort(all)
	assert.Equal(t, want, all)

	s.Fail = func(resource, _ string, _ *http.Request) int {
		return map[string]int{"clusters": http.StatusForbidden}[resource]
	}
	got := program.RunLive(t, kubeconfig, "explain", "-A", "--shard", "2/3")
	assert.Equal(t, program.ExitFailed, got.Code, "a shard that does not know the clusters cannot tell what is its own")
}

// TestReportsInConfigMaps: what a Job leaves in the cluster is merged from there.
func TestReportsInConfigMaps(t *testing.T) {
	s := fakekube.New(t)
	t.Setenv("JOB_NAME", "fleet")
	t.Setenv("JOB_UID", "1234")
	for i := range 2 {
		t.Setenv("JOB_COMPLETION_INDEX", fmt.Sprint(i))
		got := program.Run(t, "explain", "--demo", "--shard", "2", "-o", "configmap", "--fail-on", "never")
		require.Zero(t, got.Code, got.Stderr)
		var m fakekube.Object
		require.NoError(t, yaml.Unmarshal([]byte(got.Stdout), &m))
		meta, _ := m["metadata"].(map[string]any)
		assert.Equal(t, fmt.Sprintf("rollout-pin-explain-%d", i+1), meta["name"])
		assert.Contains(t, fmt.Sprint(meta["ownerReferences"]), "uid:1234")
		meta["namespace"] = "jobs"
		s.Put("configmaps", m)
	}
	got := program.RunLive(t, s.Kubeconfig(t, "jobs", "east"), "report", "merge", "-l", "rollout-pin.dev/report=explain", "-o", "json")
	want := program.Run(t, "explain", "--demo", "-o", "json")
	assert.Equal(t, want.Code, got.Code, got.Stderr)
	assert.Equal(t, strings.Split(want.Stdout, "\n"), strings.Split(got.Stdout, "\n"))
	assert.True(t, slices.ContainsFunc(s.Requests(), func(r string) bool { return strings.Contains(r, "/namespaces/jobs/configmaps") }))
}

func TestShardFlag(t *testing.T) {
	require.NoError(t, os.Unsetenv("JOB_COMPLETION_INDEX"))
	for text, want := range map[string]string{
		"0/3": "use I/N with I from 1 to N", "4/3": "use I/N", "1/3x": "use I/N", "3": "use I/3", "a": "use I/N",
	} {
		got := program.Run(t, "explain", "--demo", "--shard", text)
		assert.Equal(t, program.ExitFailed, got.Code, text)
		assert.Contains(t, got.Stderr, want, text)
	}
	assert.Contains(t, program.Run(t, "explain", "--demo", "gpu", "--shard", "1/3").Stderr, "cannot be used with pool names")
}

// TestShardsOfContexts: a cluster that cannot be read does not take the others of its shard
// with it, and the merged report is no whole answer.
func TestShardsOfContexts(t *testing.T) {
	s := fixture.DemoServer(t)
	kubeconfig := s.Kubeconfig(t, "", "east", "west")
	dir := t.TempDir()
	args := []string{"explain", "-A", "--now", demo.Time, "--fail-on", "never", "--contexts", "east,nowhere,west"}
	merge := []string{"report", "merge", "--fail-on", "never", "-o", "json"}
	for i := range 2 {
		file := filepath.Join(dir, fmt.Sprintf("%d.json", i))
		got := program.RunLive(t, kubeconfig, append(slices.Clone(args), "--shard", fmt.Sprintf("%d/2", i+1), "--report", "json="+file)...)
		require.Zero(t, got.Code, got.Stderr)
		merge = append(merge, file)
	}
	want, got := program.RunLive(t, kubeconfig, append(args, "-o", "json")...), program.Run(t, merge...)
	assert.Equal(t, program.ExitFailed, want.Code)
	assert.Equal(t, program.ExitFailed, got.Code)
	assert.Contains(t, got.Stdout, "context nowhere could not be read")
	assert.Equal(t, strings.Split(want.Stdout, "\n"), strings.Split(got.Stdout, "\n"))
}
