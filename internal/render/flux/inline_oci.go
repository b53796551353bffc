package flux

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
)

// hasInlineOCI reports whether spec.chart of a HelmRelease is the template of an OCIRepository, and not
// of a HelmChart:
//
//	chart:
//	  kind: OCIRepository
//	  spec: {url: "oci://registry.example.com/charts/pool", ref: {tag: 1.0.0}}
func hasInlineOCI(spec model.Value) bool {
	return spec.Find("chart", "kind").Text() == "OCIRepository"
}

// knownReleaseFields lists the fields of a HelmRelease that rendering takes into account.
func knownReleaseFields(spec model.Value) []string {
	if hasInlineOCI(spec) {
		return inlineOCIReleaseFields
	}
	return helmReleaseFields
}

// findInlineOCIChart records and returns the chart that the spec of such an OCIRepository selects.
func findInlineOCIChart(r *render.Recipe, repositorySpec model.Value) foundChart {
	url := repositorySpec.Find("url").Text()
	version, _ := revisionOf(repositorySpec)
	recordInlineOCI(r, url, version)

	return foundChart{
		chart:   chart.FromArtifact(r, layerSelectionOf(repositorySpec).Artifact(url, version)),
		version: chartVersion{suffix: artifactSuffix},
	}
}
