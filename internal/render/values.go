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
func KeysIn(g *Graph, t *revision.Tree, name string) valuesfile.Keys {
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

// ChartsOf lists the charts of a unit, whether or not they can be loaded.
func ChartsOf(u *Unit) []Chart {
	if u.node == nil {
		return nil
	}
	return u.node.charts
}

// ValuesOf returns the keys of each values file of a unit, including values that come in a ConfigMap.
func ValuesOf(u *Unit) []valuesfile.Keys {
	n := u.node
	if n == nil {
		return nil
	}

	g := n.Graph
	var out []valuesfile.Keys
	for _, name := range slices.Concat(n.inputs, n.owned.named) {
		if n.isOnlyChartContent(name) || discover.IsMarker(name) || discover.IsHelmfile(g.Tree, g.store, name) {
			continue
		}
		out = append(out, KeysIn(g, g.Tree, name))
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
func IsOnlyChartContent(u *Unit, name string) bool {
	return u.node != nil && u.node.isOnlyChartContent(name)
}

func (n *node) isOnlyChartContent(name string) bool {
	if slices.Contains(n.deliveredFiles, name) {
		return false
	}
	for _, given := range n.Graph.Values {
		if n.definition == nil && path.Clean(given.Name) == n.Graph.Display(name) {
			return false
		}
	}
	return slices.ContainsFunc(n.charts, func(c Chart) bool { return slices.Contains(c.Files(), name) })
}
