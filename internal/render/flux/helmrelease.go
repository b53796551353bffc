package flux

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// HelmRelease says how to plan a Flux HelmRelease, such as:
//
//	spec:
//	  chart: {spec: {chart: ./pool, sourceRef: {kind: GitRepository, name: flux-system}}}
//	  valuesFrom: [{kind: ConfigMap, name: sizes}]
//	  values: {size: small}
//
// values.go finds and merges the values, and chart_source.go finds the chart. Package chart renders them.
var HelmRelease = render.Kind{Plan: planHelmRelease, Supplement: supplementRelease}

// planHelmRelease records the spec, the values and the chart as inputs, and adds the steps that render
// the chart as helm-controller would. Stored approvals depend on the order of those three.
func planHelmRelease(r *render.Recipe) {
	def := r.Definition()
	spec := def.Find("spec")

	// findChart records the chart. The scheduling fields, such as interval, do not affect the output.
	exceptFields := append([]string{"chart", "chartRef"}, render.FluxSchedulingFields...)
	r.RecordField(spec, exceptFields...)
	r.NoteUnmodeled(def, spec, knownReleaseFields(spec))

	rel := newRelease(r, spec)
	r.RecordInCacheKey(strconv.FormatBool(rel.SkipSchema)) // it is below spec.upgrade, which is not recorded
	unreadableFingerprint := planValues(r, rel, spec)

	found, err := findChart(r, spec)
	if err != nil {
		r.AddGap(render.UnavailableGap(err))
		return
	}
	if found.exists() {
		found.applyTo(r, rel)
		planRendering(r, rel, spec)
	}

	if unreadableFingerprint != "" {
		r.HiddenInput("it uses Helm values that are encrypted or not in the repository", unreadableFingerprint)
	}
}

// newRelease returns the options with which helm-controller upgrades a release, without chart and values.
func newRelease(r *render.Recipe, spec model.Value) *chart.Release {
	def := r.Definition()
	rel := &chart.Release{CanLookUp: true, FollowsLock: true, HasUnknownValues: hasUnknownFields(def)}
	rel.Name, rel.Namespace = ReleaseName(def.Object)
	rel.Upgrade = true
	rel.IncludeCRDs = true
	rel.SkipSchema = poolspec.IsTrue(spec.Find("upgrade", "disableSchemaValidation"))

	renderers := spec.Find("postRenderers").Items()
	rel.PostRenderers = lists.Map(renderers, func(v model.Value) string { return manifest.Canonical(v) })
	rel.PostRender = func(objects []*model.Object) ([]*model.Object, error) { return postRenderAll(r, objects, renderers) }
	return rel
}

// hasUnknownFields reports whether a HelmRelease has, for example, ciphertext or a ${variable} without a value.
func hasUnknownFields(def *render.Object) bool {
	return len(def.Opaque) > 0 || slices.ContainsFunc(def.Placeholders, render.LacksValue)
}

func findChart(r *render.Recipe, spec model.Value) (foundChart, error) {
	chartSpec := spec.Find("chart", "spec")
	render.NoteSuspension(r, chartSpec)
	if hasInlineOCI(spec) {
		return findInlineOCIChart(r, chartSpec), nil
	}
	return resolveChartSource(r, r.Definition(), spec, chartSpec).findChart(r)
}

// planRendering adds the steps that render a release, and the searches by which a comparison can skip
// those steps for an add-on.
func planRendering(r *render.Recipe, rel *chart.Release, spec model.Value) {
	chart.Plan(r, rel)
	markPreservedValues(r, rel)
	addCommonMetadata(r, spec.Find("commonMetadata"))

	g := r.Graph
	r.Unrelated = sync.OnceValue(func() bool { return isUnrelatedRelease(g, rel, spec) })
	r.SetKindSearch(func(kind string) bool { return chart.SpecNamesKind(spec, kind) || rel.Chart.NamesKind(g, kind) })
}

// isUnrelatedRelease reports whether the release certainly has nothing machine-related: the chart is
// published, all values are inline and readable, and no text names a machine kind.
func isUnrelatedRelease(g *render.Graph, rel *chart.Release, spec model.Value) bool {
	values := manifest.Canonical(spec.Find("values"))
	isChartInGit := rel.Source != nil
	hasUnknownValues := rel.HasUnknownValues || len(g.Variables) > 0 || render.IsHidden(values)
	hasOtherValues := spec.Find("valuesFrom").Exists() || poolspec.IsTrue(spec.Find("upgrade", "preserveValues"))
	if isChartInGit || hasUnknownValues || hasOtherValues || chart.ReadsFiles(values) {
		return false
	}
	return !chart.NamesMachines(values) && !chart.SpecNamesMachines(spec) && rel.Chart.IsUnrelated()
}

// ReleaseName returns the name and namespace of the Helm release that a HelmRelease makes.
func ReleaseName(o *model.Object) (name, namespace string) {
	namespace = o.Find("spec", "targetNamespace").Text()
	defaultName := strings.TrimPrefix(namespace+"-", "-") + o.Name // [TARGETNAMESPACE-]NAME
	name = cmp.Or(o.Find("spec", "releaseName").Text(), defaultName)
	const maxLength, keptLength = 53, 40 // helm-controller shortens a longer name in this way
	if len(name) > maxLength {
		sum := sha256.Sum256([]byte(name))
		name = name[:keptLength] + "-" + hex.EncodeToString(sum[:6])
	}
	return name, cmp.Or(namespace, o.Namespace)
}

// ReleaseOfTemplate starts the release that another controller, such as k0rdent, makes from a chartSpec
// or chartRef. It has no chart if the source is not known.
func ReleaseOfTemplate(r *render.Recipe, template *render.Object, spec model.Value) chart.Release {
	if !spec.Find("chartSpec").Exists() && !spec.Find("chartRef").Exists() {
		return chart.Release{}
	}
	found, err := resolveChartSource(r, template, spec, spec.Find("chartSpec")).findChart(r)
	if err != nil {
		return chart.Release{}
	}

	rel := chart.Release{FollowsLock: true}
	found.applyTo(r, &rel)
	return rel
}
