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

// ChangesValues reports whether the file is a values file on either side, and its data changes.
// That is a mapping without a kind, or a template of one, in a file whose name allows it.
func (f ChangedFile) ChangesValues() bool {
	return hasValuesName(f.name) && !f.isOfOtherTool() && f.changesData()
}

// ChangedKeys returns the keys that both sides set, if the file may hold values and its data changes.
func (f ChangedFile) ChangedKeys() (before, after valuesfile.Keys) {
	if !valuesfile.HasName(f.name) || f.IsSettings() || !f.changesData() {
		return nil, nil
	}
	return render.KeysIn(f.base, f.base.Tree, f.name), render.KeysIn(f.head, f.head.Tree, f.name)
}

// IsOnlyCarriedBy reports whether the file may be values for a chart that holds it, and a unit
// that has that chart does not take them.
func (f ChangedFile) IsOnlyCarriedBy(u *render.Unit) bool {
	inChart := discover.MayBeExtraValues(f.head.Tree, f.name) || discover.MayBeExtraValues(f.base.Tree, f.name)
	return inChart && render.OnlyCarries(u, f.name)
}

func (f ChangedFile) changesData() bool {
	before, after := f.Manifests()
	oldText, newText := f.Texts()
	return !slices.Equal(valuesIn(before, oldText), valuesIn(after, newText))
}

// isOfOtherTool reports whether each side that has the file configures a well-known tool with it.
func (f ChangedFile) isOfOtherTool() bool {
	for _, g := range []*render.Graph{f.base, f.head} {
		if g.Tree.IsFile(f.name) && !isOfOtherTool(g, f.name) {
			return false
		}
	}
	return true
}

func isOfOtherTool(g *render.Graph, name string) bool {
	text, _ := g.Tree.ReadFile(name) // its name may still tell
	return valuesfile.OfOtherTool(name, valuesfile.Read(g.Manifests(name), text))
}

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

// UnreadValues are those of the head.
func (c *Change) UnreadValues() []string { return c.head.UnreadValues() }

// UnreadValues lists the values files of a side that no unit reads.
func (s *Side) UnreadValues() []string {
	read := map[string]bool{}
	for _, name := range lists.Concat(s.Units(), func(u *render.Unit) []string { return u.Inputs }) {
		read[name] = true
	}
	var out []string
	for _, g := range s.Graphs {
		for _, name := range g.LooseValues() {
			if !g.Selected(name) || read[g.Display(name)] {
				continue
			}
			if hasValuesName(name) && !isOfOtherTool(g, name) {
				out = append(out, g.Display(name))
			}
		}
	}
	return out
}

var kindLine = regexp.MustCompile(`(?m)^kind:`)

// valuesIn lists the values in a file. A text that does not parse stands for itself, unless it shows a kind.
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
