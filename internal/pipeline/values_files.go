package pipeline

import (
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// ChangesValues reports whether the file is a values file on either side, and its data changes.
// That is a YAML mapping without a kind, which is not hidden.
func (f ChangedFile) ChangesValues() bool {
	isYAML := slices.Contains([]string{".yaml", ".yml"}, strings.ToLower(path.Ext(f.name)))
	if !isYAML || slices.ContainsFunc(strings.Split(f.name, "/"), discover.Hidden) {
		return false
	}
	before, after := f.Manifests()
	return !slices.Equal(valuesIn(before), valuesIn(after))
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
			if g.Selected(name) && !read[g.Display(name)] {
				out = append(out, g.Display(name))
			}
		}
	}
	return out
}

func valuesIn(file *manifest.File) []string {
	if file == nil {
		return nil
	}
	return lists.Pick(file.Other, func(v checks.Value) (string, bool) {
		return manifest.Canonical(v), v.IsMap() && !v.Find("kind").Exists()
	})
}
