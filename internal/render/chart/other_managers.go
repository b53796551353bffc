package chart

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/valuesfile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A chart with a MachineConfig or an EC2NodeClass often has much else, such as operators. So unlike in a chart of
// pools, only those templates and the values that they read count.

type otherManagerKeysKey struct{ chart *Chart }

// OtherManagerKeys returns the value keys of a chart, of which those count that the templates for other node managers
// read. It returns nil if there is no such template, or the chart is not available.
func OtherManagerKeys(g *render.Graph, c render.Chart) *valuesfile.Chart {
	helmChart, isHelm := c.(*Chart)
	if !isHelm {
		return nil
	}
	if helmChart.otherManagerKeys != nil { // It is in git.
		return helmChart.otherManagerKeys()
	}
	return render.OncePerRenderer(g, otherManagerKeysKey{helmChart}, func() *valuesfile.Chart {
		loaded, err := helmChart.Load()
		if err != nil {
			return nil
		}
		defaults, _ := loaded.File("values.yaml")
		metadata, _ := loaded.File(discover.ChartFile)
		return findKeys(g, otherManagerTemplates(g.Kinds)(loaded.Templates()), defaults, metadata)
	})
}

func otherManagerTemplates(set kinds.Set) templatePicker {
	return func(templates map[string]string) []string {
		all := slices.Collect(maps.Values(templates))
		direct := lists.Filter(all, func(text string) bool { return len(set.OtherManifestsIn(text)) > 0 })
		if len(direct) == 0 {
			return nil
		}
		return withCalledTemplates(direct, all)
	}
}

type otherManifestsKey struct{ chart *helm.Chart }

// hasOtherManifests reports whether a template of a chart, or a text such as its values, has the manifest of another
// node manager's object.
func hasOtherManifests(g *render.Graph, c *helm.Chart, texts []string) bool {
	hasManifest := func(text string) bool { return len(g.Kinds.OtherManifestsIn(text)) > 0 }
	inTemplates := render.OncePerRenderer(g, otherManifestsKey{c}, func() bool {
		return slices.ContainsFunc(slices.Collect(maps.Values(c.Templates())), hasManifest)
	})
	return inTemplates || slices.ContainsFunc(texts, hasManifest)
}
