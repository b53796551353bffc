package report

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
)

func object(kind, namespace, name string) *checks.ObjectRef {
	return &checks.ObjectRef{APIVersion: "cluster.x-k8s.io/v1beta2", Kind: kind, Namespace: namespace, Name: name}
}

// fleetReport has n Clusters with the same finding and the same missing evidence.
func fleetReport(n int) *testReport {
	d := &testReport{Base{Name: "check"}}
	for i := range n {
		ns, name := fmt.Sprintf("team-%d", i%3), fmt.Sprintf("c%05d", i)
		d.Add(checks.Finding{
			Rule: "pin/ceiling", Severity: checks.Warning, Object: object("Cluster", ns, name), Subject: "MachineDeployment/md-0",
			Message: "md-0 of " + ns + "/" + name + " is pinned", Position: checks.Position{File: "all.yaml", Line: i + 1},
			Fix: &checks.Fix{Description: "edit " + name},
		})
		d.Result.NotEvaluated = append(d.Result.NotEvaluated, checks.NotEvaluated{
			ID: "class", Because: "class " + ns + "/general is not known", How: "add it", Object: object("Cluster", ns, name),
		})
	}
	d.Add(checks.Finding{Rule: "pin/ceiling", Severity: checks.Error, Object: object("Cluster", "z", "last"), Message: "the worst"})
	d.Seal()
	return d
}

func limited(n int) Context {
	c := testContext()
	c.Style.Limit = n
	return c
}

func TestGroupedFormats(t *testing.T) {
	for format, file := range map[string]string{"table": "fleet.txt", "markdown": "fleet.md", "github": "fleet.github.txt"} {
		golden(t, file, render(t, format, fleetReport(12), limited(3)))
	}
	all := string(render(t, "table", fleetReport(12), limited(0)))
	assert.NotContains(t, all, "more (")
	assert.Contains(t, all, "Cluster team-2/c00011, MachineDeployment/md-0 (all.yaml:12)")
	assert.Equal(t, 13, strings.Count(string(render(t, "wide", fleetReport(12), limited(3))), "  pin/ceiling"), "the wide page tells them apart")
	assert.Equal(t, "1 error, 12 warnings of 1 kind, 0 infos, 12 not evaluated of 1 kind", fleetReport(12).SummaryLine())
}

func TestFindingNamesItsSubjectOnce(t *testing.T) {
	cluster := object("Cluster", "a", "shop")
	for _, f := range []checks.Finding{
		{Object: cluster, Message: "it is refused"},
		{Object: cluster, Message: "Cluster a/shop: it is refused"},
		{Object: cluster, Message: "Cluster a/shop is refused"},
		{Subject: "Chart/shop", Message: "it was not rendered"},
		{Subject: "Chart/shop", Message: "Chart shop was not rendered"},
		{Subject: "File/a/shop.yaml", Message: "a/shop.yaml: no unit reads it"},
	} {
		f.Rule, f.Severity = "pin/ceiling", checks.Error
		d := &testReport{Base{Name: "check"}}
		d.Add(f)
		d.Seal()
		assert.Equal(t, 1, strings.Count(string(render(t, "table", d, limited(0))), "shop"), "alone: %s", f.Message)
		assert.Equal(t, 1, strings.Count(withSubject(&f), "shop"), "in a list: %s", f.Message)
	}
}

// TestOnlyTheObjectDiffers: what says something else stays an entry of its own.
func TestOnlyTheObjectDiffers(t *testing.T) {
	base := checks.Finding{Rule: "a/b", Severity: checks.Info, Object: object("Cluster", "a", "c1"), Message: "c1 has 3 machines"}
	for what, change := range map[string]func(*checks.Finding){
		"message":  func(f *checks.Finding) { f.Message = "c2 has 4 machines" },
		"part":     func(f *checks.Finding) { f.Message = "c2-old has 3 machines of c1" },
		"severity": func(f *checks.Finding) { f.Severity = checks.Error },
		"rule":     func(f *checks.Finding) { f.Rule = "a/c" },
		"fix":      func(f *checks.Finding) { f.Fix = &checks.Fix{Description: "do it"} },
		"accepted": func(f *checks.Finding) { f.Suppressed = &checks.Suppression{Reason: "known", By: "config"} },
	} {
		other := base
		other.Object, other.Message = object("Cluster", "b", "c2"), "c2 has 3 machines"
		require.Len(t, entries([]*checks.Finding{&base, &other}, Style{}), 1, "the object alone")
		change(&other)
		assert.Len(t, entries([]*checks.Finding{&base, &other}, Style{}), 2, what)
	}
}

func TestObjectNamedLikeItsNamespace(t *testing.T) {
	var list []checks.NotEvaluated
	for _, o := range []*checks.ObjectRef{object("Cluster", "vault", "vault"), object("Cluster", "a", "b")} {
		list = append(list, checks.NotEvaluated{ID: "class", Because: qualified(o) + " has no class", Object: o})
	}
	joined := notes(list, Style{})
	require.Len(t, joined, 1)
	assert.Equal(t, "NAMESPACE/NAME has no class", joined[0].Because)
}

func TestReplaceName(t *testing.T) {
	for _, c := range [][3]string{
		{"md-0 and md-01, md-0", "md-0", "X and md-01, X"},
		{"aaa a a", "a", "aaa X X"},
		{"fleet-0-hc0", "fleet-0", "X-hc0"},
		{"ünïa a", "a", "ünïa X"},
		{"same", "", "same"},
	} {
		assert.Equal(t, c[2], replaceName(c[0], c[1], "X"))
	}
}

// TestCompact: a compact report is small and merges to the same counts.
func TestCompact(t *testing.T) {
	doc, c := fleetReport(100), testContext()
	whole := render(t, "json", doc, c)
	c.Compact = true
	short := render(t, "json", doc, c)
	var tree struct{ Findings, NotEvaluated []struct{ Places []any } }
	require.NoError(t, json.Unmarshal(short, &tree))
	require.Len(t, tree.Findings, 2)
	assert.Len(t, tree.Findings[1].Places, 100)
	assert.Len(t, tree.NotEvaluated, 1)
	assert.Less(t, len(short), len(whole)/2)
	for _, data := range [][]byte{whole, short, render(t, "yaml", doc, c)} {
		m := &Merged{}
		require.NoError(t, m.Merge(data, "a.json"))
		m.Seal()
		assert.Equal(t, doc.Summary, m.Summary)
		assert.Equal(t, "c00003", m.Result.Findings[2].Object.Name)
	}
}

// TestManifestsInOneNote: what a comparison of manifests always lacks is one note,
// unless it is asked for or the base itself is wrong.
func TestManifestsInOneNote(t *testing.T) {
	var list []checks.NotEvaluated
	for _, name := range []string{"c1", "c2"} {
		for _, id := range []string{"persisted-is-live", "cluster-stability", "crd-serves-pin"} {
			list = append(list, checks.NotEvaluated{ID: id, Because: id, How: "use --base live", Object: object("Cluster", "a", name)})
		}
	}
	list = append(list, checks.NotEvaluated{ID: "feature-gate-state", Because: "a gate"})
	short := notes(list, Style{})
	require.Len(t, short, 2)
	assert.Equal(t, "cluster-state", short[0].ID)
	assert.Len(t, short[0].Places, 2)
	assert.Contains(t, short[0].Because, "whether a rollout under way refuses a new version and whether its CRD keeps pins")
	assert.Len(t, notes(list, Style{Complete: true}), 4)
	assert.Len(t, notes(list, Style{Wide: true}), 7)
	for i := range list {
		list[i].How = "correct the base, or use --base live"
	}
	assert.Len(t, notes(list, Style{}), 4)
	assert.Len(t, notes(list[1:3], Style{}), 2, "observed in part: told apart")
}
