package flux

import (
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Users commit approvals that hold a digest of the inputs of a HelmRelease or Kustomization. This file has
// the texts that Flux's objects add to that digest. If a text or the order of the calls changed, those
// approvals would stop matching after an upgrade of this program. So a new input becomes a supplement:
// a named digest that an approval stores beside the main one. See render.Digests.
//
// Fields that may use variables are serialized with Public. It keeps a secret or unknown ${variable} as it
// is written, so that CI and a preflight in the cluster compute the same digest.

// addIgnoreRulesToApproval adds spec.ignore of a source in another repository. In this repository, the
// recorded files already show what the rules leave out.
func addIgnoreRulesToApproval(r *render.Recipe, sourceSpec model.Value) {
	r.Approval().Add(sourceSpec.Find("ignore").Text())
}

// addValuesFilesToApproval adds the names in valuesFiles of a HelmChart.
func addValuesFilesToApproval(r *render.Recipe, names []string) { r.Approval().Add(names...) }

// addReconcileStrategyToApproval adds whether a chart in git has reconcileStrategy: Revision.
func addReconcileStrategyToApproval(r *render.Recipe, isPerRevision bool) {
	r.Approval().Add(strconv.FormatBool(isPerRevision))
}

// addChartSourceToApproval identifies a published chart by its source and not by its content, so that
// an approval is valid whether or not the chart can be downloaded.
func addChartSourceToApproval(r *render.Recipe, source model.Reference) {
	r.Approval().Add(source.Kind, source.Name)
}

// addSourceURLsToApproval adds spec.url of the source objects in the repository.
func addSourceURLsToApproval(r *render.Recipe, sources []*render.Object) {
	for _, source := range sources {
		r.Approval().Add(source.Public(source.Find("spec", "url")))
	}
}

// recordInlineOCI records the chart of a HelmRelease whose spec.chart.kind is OCIRepository.
//
// Earlier versions of this program did not know this field, and saw a chart at the root of Flux's default
// GitRepository. The approval digest gets the texts that they recorded, and supplementRelease covers the
// real chart.
func recordInlineOCI(r *render.Recipe, url, version string) {
	const isPerRevision, source, ref, ignoreRules = "false", "flux-system", "HEAD", ""
	r.Approval().Add(isPerRevision, source, ref, discover.ChartFile, ignoreRules)
	// The real chart still decides whether the release has changed, but stays out of the approval digest.
	r.Approval().Exclude(func() { chart.Remote(r, url, "", version) })
}

// supplementRelease adds the digests that the approval digest omits: those of supplementSources, and
// the fields of spec.chart that a HelmChart lacks.
func supplementRelease(info *render.UnitInfo, supplements map[string]string) {
	supplementSources(info, supplements)

	def := info.Definition()
	fields := []model.Value{def.Find("spec", "chart", "kind")}
	for key, field := range def.Find("spec", "chart", "spec").Fields() {
		if !slices.Contains(helmChartFields, key) {
			fields = append(fields, field)
		}
	}
	for _, field := range fields {
		if !field.Blank() {
			supplements[field.Path()] = manifest.Hash("", def.Public(field)) // the empty part is in stored digests
		}
	}
}

// supplementSources adds to supplements a digest of how each OCIRepository of a unit selects content.
// The approval digests that users have stored omit that, so it is compared separately under these names.
func supplementSources(info *render.UnitInfo, supplements map[string]string) {
	for ref, sources := range info.Lookups() { // the objects that the unit refers to
		if ref.Kind != "OCIRepository" {
			continue
		}
		// If the artifact is not downloaded, these two are already listed as fields that rendering ignores.
		// They are removed so that an approval is the same with and without --fetch.
		delete(supplements, "spec.ref.semverFilter of its OCIRepository")
		delete(supplements, "spec.layerSelector of its OCIRepository")
		for _, source := range sources {
			filter, selector := source.Find("spec", "ref", "semverFilter"), source.Find("spec", "layerSelector")
			if !filter.Blank() || !selector.Blank() {
				supplements["the semverFilter or layerSelector of OCIRepository "+source.Name] += source.Public(filter) + source.Public(selector)
			}
		}
	}
}
