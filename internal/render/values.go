package render

import (
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/valuesfile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// A changed file that no unit reads may still be Helm values that a script passes to a chart. The gate
// recognizes such a file by its keys: if a release with pools reads east.yaml, which sets workers.count,
// then west.yaml with the same key probably configures pools too. This file provides those keys.

// KeysIn returns the keys that a Helm values file sets. It returns nil for any other file.
func (g *Graph) KeysIn(t *revision.Tree, name string) valuesfile.Keys {
	if !valuesfile.HasName(name) || !t.IsFile(name) {
		return nil
	}
	keys := g.readKeys(t, name)
	if valuesfile.OfOtherTool(name, keys) {
		return nil
	}
	return keys
}

// readKeys takes the keys from the parsed file, or from the text if that is a template and does not parse.
func (g *Graph) readKeys(t *revision.Tree, name string) valuesfile.Keys {
	var parsed *manifest.File
	if discover.IsManifest(name) {
		parsed = g.store.File(t, name)
		if parsed.Err == nil {
			return valuesfile.Read(parsed, nil)
		}
	}
	text, _ := t.ReadFile(name) // a file that cannot be read sets nothing
	return valuesfile.Read(parsed, text)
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
	if u.node == nil {
		return nil
	}
	return append(u.node.keysInFiles(), u.node.keysInConfigMaps()...)
}

// keysInFiles reads the files that the unit reads or names, other than those of its charts and tools.
func (info *UnitInfo) keysInFiles() []valuesfile.Keys {
	g := info.Graph
	configuresTool := func(name string) bool { // such as Chart.yaml or kustomization.yaml
		return discover.IsMarker(name) || discover.IsHelmfile(g.Tree, g.store, name)
	}

	var keys []valuesfile.Keys
	namedInConfiguration := info.owned.named
	for _, name := range slices.Concat(info.inputFiles, namedInConfiguration) {
		if !info.isOnlyChartContent(name) && !configuresTool(name) {
			keys = append(keys, g.KeysIn(g.Tree, name))
		}
	}
	return keys
}

// keysInConfigMaps reads each entry of the ConfigMaps that the unit refers to, as in spec.valuesFrom.
func (info *UnitInfo) keysInConfigMaps() []valuesfile.Keys {
	var keys []valuesfile.Keys
	for ref, found := range info.Lookups() {
		if ref.GroupKind != manifest.ConfigMap || len(found) == 0 {
			continue
		}
		for _, text := range manifest.DecodedData(found[0].Object) {
			parsed := info.Graph.Parse("values.yaml", []byte(text), manifest.WithoutPositions)
			keys = append(keys, valuesfile.Read(parsed, nil))
		}
	}
	return keys
}

// IsOnlyChartContent reports whether a unit reads a file only because it lies in the folder of its chart.
// That is true for pool/values-east.yaml unless the unit also names it as a values file.
func (u *Unit) IsOnlyChartContent(name string) bool {
	return u.node != nil && u.node.isOnlyChartContent(name)
}

func (info *UnitInfo) isOnlyChartContent(name string) bool {
	isAppliedByUnit := slices.Contains(info.deliveredFiles, name)
	if isAppliedByUnit || info.getsFromValuesFlag(name) {
		return false
	}
	return slices.ContainsFunc(info.charts, func(c Chart) bool { return slices.Contains(c.Files(), name) })
}

// getsFromValuesFlag reports whether --values gives the unit a file. The flag applies only to charts that
// no Flux or Argo CD object installs.
func (info *UnitInfo) getsFromValuesFlag(name string) bool {
	g := info.Graph
	isThatFile := func(given File) bool { return path.Clean(given.Name) == g.Display(name) }
	isStandaloneChart := info.Definition() == nil
	return isStandaloneChart && slices.ContainsFunc(g.Values, isThatFile)
}

// ChartNames returns the name of the unit's chart. Before the unit is rendered, these are the names of the charts
// and paths to which it refers.
func ChartNames(u *Unit) []string {
	if u.Pending && u.node != nil {
		return u.node.Names
	}
	return []string{u.Chart}
}
