package report

import (
	"encoding/json"
	"encoding/xml"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/golden"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/merge"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/reporttest"
)

func render(t *testing.T, format string, d document.Document, c document.Context) []byte {
	t.Helper()
	f, err := Lookup(format, d.Command())
	require.NoError(t, err)
	return reporttest.Render(t, f.Report, d, c)
}

// generic lists the formats that every command has.
func generic() []Format {
	return slices.DeleteFunc(Formats(), func(f Format) bool { return len(f.Only) > 0 })
}

func limited(n int) document.Context {
	c := reporttest.Context()
	c.Style.Limit = n
	return c
}

func TestFormatsAreStable(t *testing.T) {
	for _, f := range generic() {
		first := render(t, f.Name, reporttest.Full(), reporttest.Context())
		for range 3 {
			assert.Equal(t, string(first), string(render(t, f.Name, reporttest.Full(), reporttest.Context())), f.Name)
		}
	}
}

// FuzzFormats writes hostile text in every format: each stays well-formed, and
// nothing that a terminal acts on gets through.
func FuzzFormats(f *testing.F) {
	f.Add(reporttest.Hostile, "a.yaml")
	f.Add("]]>", "a\n::error::b")
	f.Add("\xff\xfe", "\u2028|")
	f.Fuzz(func(t *testing.T, text, file string) {
		doc := &reporttest.Report{Base: document.Base{Name: "check"}}
		doc.Add(model.Finding{
			Rule: "pin/ceiling", Severity: model.Error, Subject: text, Field: text, Message: text, Position: model.Position{File: file, Line: 1},
			Object: &model.ObjectRef{Kind: text, Namespace: text, Name: text}, Path: []string{text}, Fix: &model.Fix{Description: text},
			Suppressed: nil, Related: []model.Related{{Message: text}},
		})
		doc.Result.NotEvaluated = []model.NotEvaluated{{ID: "x", Because: text, How: text}}
		doc.Seal()
		out := map[string]string{}
		for _, format := range generic() {
			out[format.Name] = string(render(t, format.Name, doc, reporttest.Context()))
			assert.NotRegexp(t, "[\x00-\x08\x0b-\x1f\x7f\u0080-\u009f]", out[format.Name], format.Name)
		}
		require.True(t, json.Valid([]byte(out["sarif"])))
		require.NoError(t, xml.Unmarshal([]byte(out["junit"]), new(struct{})))
		require.NoError(t, yaml.Unmarshal([]byte(strings.TrimPrefix(out["policyreport"], "---\n")), new(any)))
		require.Equal(t, 2, strings.Count(out["github"], "\n"))
	})
}

func TestGroupedFormats(t *testing.T) {
	for format, file := range map[string]string{"table": "fleet.txt", "markdown": "fleet.md", "github": "fleet.github.txt"} {
		golden.Equal(t, file, render(t, format, reporttest.Fleet(12), limited(3)))
	}
	all := string(render(t, "table", reporttest.Fleet(12), limited(0)))
	assert.NotContains(t, all, "more (")
	assert.Contains(t, all, "Cluster team-2/c00011, MachineDeployment/md-0: md-0 of team-2/c00011 is pinned (all.yaml:12)")
	assert.Equal(t, 13, strings.Count(string(render(t, "wide", reporttest.Fleet(12), limited(3))), "  pin/ceiling"), "the wide page tells them apart")
	assert.Equal(t, "1 error, 12 warnings of 1 kind, 0 infos, 12 not evaluated of 1 kind", reporttest.Fleet(12).SummaryLine())
}

func TestFindingNamesItsSubjectOnce(t *testing.T) {
	cluster := reporttest.Object("Cluster", "a", "shop")
	for _, f := range []model.Finding{
		{Object: cluster, Message: "it is refused"},
		{Object: cluster, Message: "Cluster a/shop: it is refused"},
		{Object: cluster, Message: "Cluster a/shop is refused"},
		{Subject: "Chart/shop", Message: "it was not rendered"},
		{Subject: "Chart/shop", Message: "Chart shop was not rendered"},
		{Subject: "File/a/shop.yaml", Message: "a/shop.yaml: no unit reads it"},
	} {
		f.Rule, f.Severity = "pin/ceiling", model.Error
		d := &reporttest.Report{Base: document.Base{Name: "check"}}
		d.Add(f)
		d.Seal()
		assert.Equal(t, 1, strings.Count(string(render(t, "table", d, limited(0))), "shop"), "alone: %s", f.Message)
		assert.Equal(t, 1, strings.Count(document.WithSubject(&f), "shop"), "in a list: %s", f.Message)
	}
}

// TestCompact: a compact report is small and merges to the same counts.
func TestCompact(t *testing.T) {
	doc, c := reporttest.Fleet(100), reporttest.Context()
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
		m := &merge.Merged{}
		require.NoError(t, m.Merge(data, "a.json"))
		m.Seal()
		assert.Equal(t, doc.Summary, m.Summary)
		assert.Equal(t, "c00003", m.Result.Findings[2].Object.Name)
	}
}

func TestGoldenText(t *testing.T) {
	for name, style := range map[string]display.Style{
		"table.txt":       {},
		"table-80.txt":    {Width: 80},
		"table-160.txt":   {Width: 160},
		"table-color.txt": {Width: 80, Color: true},
	} {
		c := reporttest.Context()
		c.Style = style
		golden.Equal(t, name, render(t, "table", reporttest.Full(), c))
	}
	golden.Equal(t, "wide.txt", render(t, "wide", reporttest.Full(), reporttest.Context()))
	golden.Equal(t, "name.txt", render(t, "name", reporttest.Full(), reporttest.Context()))
	golden.Equal(t, "report.json", render(t, "json", reporttest.Full(), reporttest.Context()))
	golden.Equal(t, "report.yaml", render(t, "yaml", reporttest.Full(), reporttest.Context()))
}

// TestNothingHidden holds for every format: no control character beside line
// breaks and tabs, and no other character that a terminal acts on.
func TestNothingHidden(t *testing.T) {
	for _, f := range generic() {
		out := string(render(t, f.Name, reporttest.Full(), reporttest.Context()))
		assert.NotRegexp(t, "[\x00-\x08\x0b-\x1f\x7f\u0080-\u009f]", out, f.Name)
		assert.NotContains(t, out, "\x1b", f.Name)
	}
}

func TestNothingToSay(t *testing.T) {
	assert.Empty(t, string(render(t, "table", reporttest.Empty(), reporttest.Context())))
}

func TestSummaryLine(t *testing.T) {
	assert.Equal(t, "2 errors, 3 warnings, 1 info, 2 suppressed, 2 not evaluated in 3 objects of 2 files", reporttest.Full().SummaryLine())
	assert.Equal(t, "0 errors, 0 warnings, 0 infos", reporttest.Empty().SummaryLine())
}
