package flux

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// preserveValues marks the output of a release that keeps the values and chart defaults of
// its earlier revisions, which git does not show. They stay out of a comparison only while
// the same values are set, for the same chart.
func preserveValues(r *render.Recipe, rel *chart.Release) {
	if !manifest.True(r.Definition().Find("spec", "upgrade", "preserveValues")) || r.Graph.Other == nil {
		return
	}
	r.Record(render.InDigest, "preserveValues")
	r.AddStep(func(out *render.Output) {
		c, err := rel.Chart.Load()
		if err != nil {
			return // that is a gap already
		}
		set, _ := rel.ReadValues(c) // so is this
		mark := render.Opaque{
			Field: "spec", Masked: true, Token: manifest.Hash(append(valuePaths("", set), rel.Chart.Digest, chartIdentity(c))...),
			Reason: "may depend on earlier values, which upgrade.preserveValues keeps",
		}
		for _, o := range out.Objects {
			if kinds.Describes(o.GroupKind()) {
				o.Opaque = append(o.Opaque, mark)
			}
		}
	})
}

func chartIdentity(c *helm.Chart) string { return c.Name() + " " + c.Version() }

// valuePaths lists the values that are set, sorted.
func valuePaths(prefix string, set chart.Values) []string {
	var paths []string
	for key, value := range set {
		name := fmt.Sprintf("%s%q.", prefix, key)
		if nested, ok := value.(chart.Values); ok {
			paths = append(paths, valuePaths(name, nested)...)
		} else {
			paths = append(paths, name)
		}
	}
	slices.Sort(paths)
	return paths
}
