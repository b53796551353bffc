package render

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// preserveValues marks the output of a release that keeps the values and chart defaults of
// its earlier revisions, which git does not show. They stay out of a comparison only while
// the same values are set, for the same chart.
func (r *recipe) preserveValues(rel *release) {
	if !manifest.True(r.node.def.Find("spec", "upgrade", "preserveValues")) || r.graph.Other == nil {
		return
	}
	r.dependSecretly("preserveValues")
	r.step(func(out *output) {
		c, err := rel.chart.load()
		if err != nil {
			return // that is a gap already
		}
		set, _ := rel.values(c) // so is this
		mark := Opaque{
			Field: "spec", Masked: true, Token: manifest.Hash(append(valuePaths("", set), rel.chart.digest, chartIdentity(c))...),
			Reason: "may depend on earlier values, which upgrade.preserveValues keeps",
		}
		for _, o := range out.objects {
			if kinds.Describes(o.GroupKind()) {
				o.Opaque = append(o.Opaque, mark)
			}
		}
	})
}

func chartIdentity(c *helm.Chart) string { return c.Name() + " " + c.Version() }

// valuePaths lists the values that are set, sorted.
func valuePaths(prefix string, set values) []string {
	var paths []string
	for key, value := range set {
		name := fmt.Sprintf("%s%q.", prefix, key)
		if nested, ok := value.(values); ok {
			paths = append(paths, valuePaths(name, nested)...)
		} else {
			paths = append(paths, name)
		}
	}
	slices.Sort(paths)
	return paths
}
