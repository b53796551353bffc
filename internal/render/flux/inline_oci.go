package flux

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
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

	// Earlier versions of this program took this for a chart in Flux's default git source. Record what
	// they did (no per-revision version, source, ref, path, ignore rules), so that stored approvals
	// stay valid.
	r.Record(render.InApprovalDigest, "false", "flux-system", "HEAD", discover.ChartFile, "")
	render.OutsideApproval(r, func() { chart.Remote(r, url, "", selected) })

	rel.fromOCI = true
	rel.Chart = chart.FromArtifact(r, layerSelectionOf(source).Artifact(url, selected))
}

// supplementRelease adds the digests that the approval digest omits: those of supplementSources, and
// the fields of spec.chart that a HelmChart lacks.
func supplementRelease(r *render.Recipe, supplements map[string]string) {
	supplementSources(r, supplements)

	def := r.Definition()
	fields := []model.Value{def.Find("spec", "chart", "kind")}
	for key, field := range def.Find("spec", "chart", "spec").Fields() {
		if !slices.Contains(helmChartFields, key) {
			fields = append(fields, field)
		}
	}
	for _, field := range fields {
		if !field.Blank() {
			supplements[field.Path()] = manifest.Hash("", def.Public(field))
		}
	}
}
