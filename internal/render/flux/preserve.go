package flux

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// markPreservedValues marks machine-related objects as unknown if upgrade.preserveValues keeps earlier
// values, which git does not show. Two revisions get the same mark only for the same keys and chart.
func markPreservedValues(r *render.Recipe, rel *chart.Release) {
	if !poolspec.IsTrue(r.Definition().Find("spec", "upgrade", "preserveValues")) || r.Graph.Other == nil {
		return
	}
	r.RecordInput("preserveValues")
	r.AddStep(func(out *render.Output) {
		c, err := rel.Chart.Load()
		if err != nil {
			return // rendering has reported that
		}
		values, _ := rel.ReadValues(c) // rendering has reported an error
		mark := render.Opaque{
			Field: "spec", Masked: true, Token: manifest.Hash(append(valuePaths("", values), rel.Chart.Digest, chartIdentity(c))...),
			Reason: mayUsePreservedValues,
		}
		for _, o := range out.Objects {
			if kinds.DescribesMachines(o.GroupKind()) {
				o.Opaque = append(o.Opaque, mark)
			}
		}
	})
}

func chartIdentity(c *helm.Chart) string { return c.Name() + " " + c.Version() }

// valuePaths lists the values that are set, sorted.
func valuePaths(prefix string, values chart.Values) []string {
	var paths []string
	for key, value := range values {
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
