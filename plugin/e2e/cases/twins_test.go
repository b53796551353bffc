package cases

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
)

var (
	seed   = flag.Uint64("seed", 1, "seed of the first random fleet; each has the next one")
	fleets = flag.Int("fleets", 20, "how many random fleets TestTwins judges")
)

// TestTwins makes fleets of the cases, in which many Clusters are of one kind, or nearly, and
// changes them at random. Each has to get the answer that it gets where a stamp tells it
// from all others.
func TestTwins(t *testing.T) {
	comparesClusters := func(c casetest.Case) bool {
		return c.Command() == "check" && c.Has("base*") && c.HasKind(t, "Cluster")
	}
	var cases []string
	for _, c := range casetest.Select(t, 200, comparesClusters) {
		cases = append(cases, c.Files("base*")...)
	}

	for i := range uint64(sweep.Size(*fleets)) {
		t.Run(fmt.Sprint(*seed+i), func(t *testing.T) {
			t.Parallel()
			f := newFleet(t, *seed+i, cases)
			alone, together := f.judge(t, func(s string) string { return s }), f.judge(t, func(s string) string { return stamp.ReplaceAllString(s, "stamp-000") })
			for i, line := range alone {
				require.Equal(t, line, together[min(i, len(together)-1)], "line %d of %s", i, strings.Join(f.args, " "))
			}
		})
	}
}

// stamp stands in every Cluster and pool.
var stamp = regexp.MustCompile(`stamp-\d{3}`)

// fleet is a change of several Clusters that are like one another.
type fleet struct {
	*rand.Rand
	seed     uint64
	args     []string
	old, new map[string]string
	stamps   map[string]int
	// comments are stamps where metadata and its annotations are not to be touched.
	comments bool
	// pools are stamped, too, where both sides begin with the same.
	pools bool
	// written fleets hold nothing that was observed.
	written bool
	style   int
	twins   []twin
	// folders are those of management clusters, one of each content.
	folders []string
}

type twin struct{ name, namespace string }

// names of Clusters: some are names of other things, too, a part of others, or not allowed.
var names = []string{"c1", "prod", "prod-1", "one", "two", "md-0", "md", "general", "a", "default", "default-worker", "v1.32.1", "1", "true", "Upper", strings.Repeat("x", 63), strings.Repeat("y", 64)}

func newFleet(t *testing.T, seed uint64, cases []string) *fleet {
	f := &fleet{Rand: rand.New(rand.NewPCG(seed, 3)), seed: seed, stamps: map[string]int{}}
	f.style, f.folders = f.IntN(6), one(f, []string{""}, []string{""}, []string{""}, []string{"dev", "prod"})
	f.comments = f.style != 1 && f.style != 2 && f.odds(20) // braces have none
	for _, i := range f.Perm(len(names))[:2+f.IntN(5)] {
		f.twins = append(f.twins, twin{names[i], one(f, "", "", "", "", "default", "elsewhere")})
	}
	base := one(f, cases...)
	for plain := f.odds(20); !plain && !slices.ContainsFunc(documents(t, base), func(doc *yaml.Node) bool { return get(doc, "spec", "topology").Kind > 0 }); {
		base = one(f, cases...)
	}
	inputs, err := filepath.Glob(filepath.Join(filepath.Dir(base), "new*"))
	require.NoError(t, err)
	changed := base
	if len(inputs) > 0 && !f.odds(40) {
		changed = inputs[0]
	}
	f.written = f.odds(70)
	f.pools = changed == base && f.odds(50)
	f.old, f.new = f.side(t, base, 8), f.side(t, changed, 30)
	f.args = []string{"check", "-f", one(f, "fleet", "fleet", "fleet/clusters"), "-o", one(f, "json", "json", "json", "table", "markdown"), "--now", "2026-09-20T10:30:00Z"}
	f.args = append(f.args, one(f, []string{"--base", "none"}, []string{"--base-ref", "HEAD"}, []string{"--base", "base"}, []string{"--base", "base"})...)
	switch {
	case len(f.folders) > 1:
		f.args[2] = "fleet"
	case f.args[8] != "none" && f.odds(30): // a change of what Clusters have in common
		f.args[2] = "fleet/classes"
	}
	return f
}

func one[T any](f *fleet, list ...T) T { return list[f.IntN(len(list))] }

func (f *fleet) odds(percent int) bool { return f.IntN(100) < percent }

// side makes files with a twin of every Cluster for each name. Edits says how many of a
// hundred objects are changed.
func (f *fleet) side(t *testing.T, file string, edits int) map[string]string {
	var docs []*yaml.Node
	both := *f // changes both sides in the same way
	both.Rand = rand.New(rand.NewPCG(f.seed, 5))
	for _, doc := range documents(t, file) {
		if both.odds(20) {
			both.edit(doc)
		}
		if f.written && !f.unobserved(doc) {
			continue
		}
		if f.pools {
			f.stampPools(doc)
		}
		if f.odds(edits) {
			f.edit(doc)
		}
		if get(doc, "kind").Value != "Cluster" {
			docs = append(docs, doc)
			continue
		}
		for _, to := range f.twins {
			twin := clone(doc)
			if f.odds(edits / 4) {
				f.edit(twin)
			}
			if f.name(twin, to); !f.odds(4) {
				docs = append(docs, twin)
			}
		}
	}
	if f.odds(20) {
		f.Shuffle(len(docs), func(i, j int) { docs[i], docs[j] = docs[j], docs[i] })
	}
	return f.files(t, docs)
}

// name gives a Cluster its name, and a stamp to it and to its pools.
func (f *fleet) name(doc *yaml.Node, to twin) {
	set(doc, to.name, "metadata", "name")
	if to.namespace != "" {
		set(doc, to.namespace, "metadata", "namespace")
	}
	if f.comments {
		doc.HeadComment = "# " + f.stamp(to.name+"/"+to.namespace)
		return
	}
	set(doc, f.stamp(to.name+"/"+to.namespace), "metadata", "annotations", "example.com/stamp")
}

func (f *fleet) stampPools(doc *yaml.Node) {
	for _, lane := range []string{"machineDeployments", "machinePools"} {
		for i, entry := range get(doc, "spec", "topology", "workers", lane).Content {
			set(entry, f.stamp(fmt.Sprint(lane, i)), "metadata", "annotations", "example.com/stamp")
		}
	}
}

func (f *fleet) stamp(of string) string {
	if f.stamps[of] == 0 {
		f.stamps[of] = len(f.stamps) + 1
	}
	return fmt.Sprintf("stamp-%03d", f.stamps[of])
}

// separators of documents, by style.
var separators = []string{"\n---\n", "\n---\n", ", ", "\n---\n", "\n---\n", "\n# next\n---\n\n"}

// files writes documents in one of the ways in which people keep them.
func (f *fleet) files(t *testing.T, docs []*yaml.Node) map[string]string {
	out := map[string]string{}
	for i, doc := range docs {
		if f.style == 1 || f.style == 2 {
			doc = clone(doc)
			doc.Style = yaml.FlowStyle
		}
		if f.style == 2 {
			quote(doc)
		}
		text, err := yaml.Marshal(doc)
		require.NoError(t, err)
		name := "clusters/all.yaml"
		if get(doc, "kind").Value != "Cluster" {
			name = "classes/all.yaml"
		}
		if f.style > 2 {
			name = filepath.Join(filepath.Dir(name), fmt.Sprintf("%d.yaml", i))
		}
		for _, folder := range f.folders {
			if f.odds(95) {
				out[filepath.Join(folder, name)] += separators[f.style] + strings.TrimSpace(string(text))
			}
		}
	}
	if f.style == 2 { // a list on one line
		for name, text := range out {
			out[name] = `{"apiVersion": "v1", "kind": "List", "items": [` + text[2:] + "]}"
		}
	}
	return out
}

// judge returns the lines of the answer, the first one with the exit code.
func (f *fleet) judge(t *testing.T, edit func(string) string) []string {
	dir := t.TempDir()
	write := func(folder string, files map[string]string) {
		require.NoError(t, os.RemoveAll(filepath.Join(dir, folder)))
		require.NoError(t, os.MkdirAll(filepath.Join(dir, folder, "clusters"), 0o700))
		for name, text := range files {
			name = filepath.Join(dir, folder, name)
			require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o700))
			require.NoError(t, os.WriteFile(name, []byte(edit(text)), 0o600))
		}
	}
	if f.args[len(f.args)-1] != "HEAD" {
		write("base", f.old)
	} else {
		write("fleet", f.old)
		for _, args := range [][]string{{"init", "-q"}, {"add", "fleet"}, {"commit", "-q", "--allow-empty", "-m", "base"}} {
			cmd := exec.Command("git", append([]string{"-C", dir, "-c", "user.name=t", "-c", "user.email=t@example.com"}, args...)...)
			out, err := cmd.CombinedOutput()
			require.NoError(t, err, string(out))
		}
	}
	write("fleet", f.new)
	a, err := pool.run(request{dir, f.args, nil})
	require.NoError(t, err)
	return strings.Split(fmt.Sprintf("%d\n%s", a.Code, stamp.ReplaceAll(a.Stdout, []byte("stamp"))), "\n")
}
