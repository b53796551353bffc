package render

import (
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/valuesfile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// KeysIn returns the keys that a Helm values file sets. It returns nil for any other file.
func (g *Graph) KeysIn(t *revision.Tree, name string) valuesfile.Keys {
	if !valuesfile.HasName(name) || !t.IsFile(name) {
		return nil
	}

	var parsed *manifest.File
	if discover.IsManifest(name) {
		parsed = g.store.File(t, name)
	}
	var text []byte
	if parsed == nil || parsed.Err != nil {
		text, _ = t.ReadFile(name) // a file that cannot be read sets nothing
	}

	keys := valuesfile.Read(parsed, text)
	if valuesfile.OfOtherTool(name, keys) {
		return nil
	}
	return keys
}

// Charts lists the charts of a unit, whether or not they can be loaded.
func (u *Unit) Charts() []Chart {
	if u.node == nil {
		return nil
	}
	return u.node.charts
}

// ValuesKeys returns the keys of each values file of a unit, including values that come in a ConfigMap.
func (u *Unit) ValuesKeys() []valuesfile.Keys {
	n := u.node
	if n == nil {
		return nil
	}

	g := n.Graph
	var out []valuesfile.Keys
	for _, name := range slices.Concat(n.inputFiles, n.owned.named) {
		if n.isOnlyChartContent(name) || discover.IsMarker(name) || discover.IsHelmfile(g.Tree, g.store, name) {
			continue
		}
		out = append(out, g.KeysIn(g.Tree, name))
	}

	for ref, objects := range n.Lookups() {
		if ref.GroupKind != manifest.ConfigMap || len(objects) == 0 {
			continue
		}
		for _, text := range manifest.DecodedData(objects[0].Object) {
			out = append(out, valuesfile.Read(g.Parse("values.yaml", []byte(text), 0), nil))
		}
	}
	return out
}

// IsOnlyChartContent reports whether a file lies in a chart of a unit, and is not also named as a
// values file.
func (u *Unit) IsOnlyChartContent(name string) bool {
	return u.node != nil && u.node.isOnlyChartContent(name)
}

func (info *UnitInfo) isOnlyChartContent(name string) bool {
	if slices.Contains(info.deliveredFiles, name) {
		return false
	}
	for _, given := range info.Graph.Values {
		if info.Definition() == nil && path.Clean(given.Name) == info.Graph.Display(name) {
			return false
		}
	}
	return slices.ContainsFunc(info.charts, func(c Chart) bool { return slices.Contains(c.Files(), name) })
}
