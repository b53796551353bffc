package pipeline

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/valuesfile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// ChangesValues reports whether the file is a Helm values file on either side, and its data changes. A
// values file has a suitable name, and a mapping without a kind or a template of one.
func (f ChangedFile) ChangesValues() bool {
	return hasValuesName(f.name) && !f.configuresOtherTool() && f.changesData()
}

// ChangedKeys returns the keys that base and head set, if the file may contain Helm values and its data
// changes. Unlike ChangesValues, it also accepts unlikely files, such as hidden ones. The caller can tell
// from the keys whether a chart would read them.
func (f ChangedFile) ChangedKeys() (before, after valuesfile.Keys) {
	if !valuesfile.HasName(f.name) || f.IsSettings() || !f.changesData() {
		return nil, nil
	}
	return f.base.KeysIn(f.base.Tree, f.name), f.head.KeysIn(f.head.Tree, f.name)
}

// IsUnusedValuesIn reports whether the file looks like extra values inside a chart, and the unit
// installs that chart without them.
func (f ChangedFile) IsUnusedValuesIn(u *render.Unit) bool {
	inChart := discover.MayBeExtraValues(f.head.Tree, f.name) || discover.MayBeExtraValues(f.base.Tree, f.name)
	return inChart && u.IsOnlyChartContent(f.name)
}

func (f ChangedFile) changesData() bool {
	before, after := f.Manifests()
	oldText, newText := f.Texts()
	return !slices.Equal(valuesIn(before, oldText), valuesIn(after, newText))
}

// configuresOtherTool reports whether the file configures a well-known tool, on each side that has it.
func (f ChangedFile) configuresOtherTool() bool {
	for _, g := range []*render.Graph{f.base, f.head} {
		if g.Tree.IsFile(f.name) && !isOtherToolConfig(g, f.name) {
			return false
		}
	}
	return true
}

func isOtherToolConfig(g *render.Graph, name string) bool {
	text, _ := g.Tree.ReadFile(name) // the name alone may identify the tool
	return valuesfile.OfOtherTool(name, valuesfile.Read(g.Manifests(name), text))
}

// hasValuesName reports whether the name alone suggests Helm values, as prod.yaml, prod.yaml.gotmpl and
// values.json do. dashboard.json, values.schema.json and .github/ci.yaml do not.
func hasValuesName(name string) bool {
	if slices.ContainsFunc(strings.Split(name, "/"), discover.Hidden) {
		return false
	}
	name = strings.ToLower(name)
	if output := strings.TrimSuffix(name, path.Ext(name)); discover.IsTemplate(name) && path.Ext(output) != "" {
		name = output
	}
	switch path.Ext(name) {
	case ".yaml", ".yml":
		return true
	case ".json", ".gotmpl": // most of these are dashboards, policies or the settings of tools
		return strings.Contains(name, "values") && !strings.HasSuffix(name, ".schema.json")
	}
	return false
}

// UnreadValues lists the values files of the head that no unit reads.
func (c *Change) UnreadValues() []string { return c.head.UnreadValues() }

// UnreadValues lists the values files of a side that no unit reads.
func (s *Side) UnreadValues() []string {
	read := lists.Set(lists.FlatMap(s.Units(), func(u *render.Unit) []string { return u.InputFiles }))
	var out []string
	for _, g := range s.Graphs {
		for _, name := range g.LooseValues() {
			if !g.Selected(name) || read[g.Display(name)] {
				continue
			}
			if hasValuesName(name) && !isOtherToolConfig(g, name) {
				out = append(out, g.Display(name))
			}
		}
	}
	return out
}

var kindLine = regexp.MustCompile(`(?m)^kind:`)

// valuesIn returns the values documents of a file in canonical form. A text that does not parse is
// returned as it is, unless it has a `kind:` line.
func valuesIn(file *manifest.File, text []byte) []string {
	var values []string
	unparsed := file == nil || file.Err != nil
	if unparsed && len(text) > 0 && !kindLine.Match(text) {
		values = append(values, string(text))
	}
	if file == nil {
		return values
	}
	for _, v := range file.Other {
		if v.IsMap() && !v.Find("kind").Exists() {
			values = append(values, manifest.Canonical(v))
		}
	}
	return values
}
