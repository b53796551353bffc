package flux

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
)

// hasInlineOCI reports whether spec.chart of a HelmRelease is the template of an OCIRepository.
func hasInlineOCI(spec model.Value) bool {
	return spec.Find("chart", "kind").Text() == "OCIRepository"
}

func knownReleaseFields(spec model.Value) []string {
	if hasInlineOCI(spec) {
		return inlineOCIReleaseFields
	}
	return helmReleaseFields
}

func (rel *helmRelease) useInlineOCI(source model.Value) {
	r := rel.r
	url := source.Find("url").Text()
	selected, _ := revisionOf(source)

	recordInlineOCI(r, url, selected)

	rel.fromOCI = true
	rel.Chart = chart.FromArtifact(r, layerSelectionOf(source).Artifact(url, selected))
}
