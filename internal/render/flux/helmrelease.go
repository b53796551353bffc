package flux

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// ReleaseName returns the name and namespace of the Helm release that a HelmRelease makes.
func ReleaseName(o *model.Object) (name, namespace string) {
	namespace = o.Find("spec", "targetNamespace").Text()
	name = cmp.Or(o.Find("spec", "releaseName").Text(), strings.TrimPrefix(namespace+"-", "-")+o.Name)
	const maxLength, keptLength = 53, 40 // helm-controller shortens a longer name in this way
	if len(name) > maxLength {
		sum := sha256.Sum256([]byte(name))
		name = name[:keptLength] + "-" + hex.EncodeToString(sum[:6])
	}
	return name, cmp.Or(namespace, o.Namespace)
}

// HelmRelease says how to plan a Flux HelmRelease.
var HelmRelease = render.Kind{Plan: planHelmRelease, Supplement: supplementRelease}

// helmRelease is a HelmRelease that is being planned.
type helmRelease struct {
	chart.Release
	r *render.Recipe
	// helmChartSpec is a digest of the spec of a HelmChart with valuesFiles. Any edit of that
	// raises its generation, which is a part of the chart's version.
	helmChartSpec string
	// perRevision is true if every commit gives the chart another version.
	perRevision bool
	// fromOCI is true for the chart of an OCIRepository.
	fromOCI bool
}

// planHelmRelease fills in the recipe of a HelmRelease: it records the spec, values and chart as
// inputs, and adds the steps that render the chart as helm-controller would.
func planHelmRelease(r *render.Recipe) {
	def := r.Definition()
	spec := def.Find("spec")
	// findChart records the chart. The scheduling fields, such as interval, do not affect the output.
	r.RecordField(spec, append([]string{"chart", "chartRef"}, render.FluxSchedulingFields...)...)
	r.NoteUnmodeled(def, spec, knownReleaseFields(spec))
	rel := &helmRelease{r: r, Release: chart.Release{CanLookUp: true, FollowsLock: true}}
	rel.Name, rel.Namespace = ReleaseName(def.Object)
	rel.Upgrade, rel.IncludeCRDs = true, true
	rel.SkipSchema = manifest.IsTrue(spec.Find("upgrade", "disableSchemaValidation"))
	r.RecordInCacheKey(fmt.Sprint(rel.SkipSchema))
	// The values are incomplete if the HelmRelease itself has unknown fields or unsubstituted variables.
	rel.Incomplete = len(def.Opaque) > 0 || slices.ContainsFunc(def.Placeholders, func(p model.Placeholder) bool { return p.Use >= model.Unsubstituted })
	rel.VersionSuffix = rel.versionSuffix
	renderers := spec.Find("postRenderers").Items()
	rel.PostRenderers = lists.Map(renderers, func(v model.Value) string { return manifest.Canonical(v) })
	rel.PostRender = func(objects []*model.Object) ([]*model.Object, error) { return postRenderAll(r, objects, renderers) }

	unreadableFingerprint := planValues(r, &rel.Release, spec)
	if err := rel.findChart(spec); err != nil {
		r.AddGap(render.UnavailableGap(err))
		return
	}
	if rel.Chart != nil {
		chart.Plan(r, &rel.Release)
		markPreservedValues(r, &rel.Release)
		addCommonMetadata(r, spec.Find("commonMetadata"))
		r.Unrelated = sync.OnceValue(rel.isUnrelated)
		r.SetKindSearch(rel.namesKind)
	}
	if unreadableFingerprint != "" { // report a change of the values that cannot be read
		r.HiddenInput("it uses Helm values that are encrypted or not in the repository", unreadableFingerprint)
	}
}

// isUnrelated reports whether the release certainly has nothing machine-related: the chart is
// published, all values are inline, and no text names a machine kind.
func (rel *helmRelease) isUnrelated() bool {
	spec := rel.r.Definition().Find("spec")
	values := manifest.Canonical(spec.Find("values"))
	switch {
	case rel.Source != nil, rel.Incomplete, len(rel.r.Graph.Variables) > 0:
		return false
	case spec.Find("valuesFrom").Exists(), manifest.IsTrue(spec.Find("upgrade", "preserveValues")):
		return false
	case render.WhyHidden(values) != "", chart.ReadsFiles(values):
		return false
	case chart.NamesMachines(values), chart.SpecNamesMachines(spec):
		return false
	}
	return rel.Chart.IsUnrelated()
}

func (rel *helmRelease) namesKind(kind string) bool {
	return chart.SpecNamesKind(rel.r.Definition().Find("spec"), kind) || rel.Chart.NamesKind(rel.r.Graph, kind)
}

func (rel *helmRelease) findChart(spec model.Value) error {
	chartSpec := spec.Find("chart", "spec")
	if hasInlineOCI(spec) {
		rel.useInlineOCI(chartSpec)
		return nil
	}
	return rel.findChartOfSource(rel.r.Definition(), spec, chartSpec)
}

// findChartOfSource sets rel.Chart from spec.chartRef or from chartSpec, which are parts of owner.
func (rel *helmRelease) findChartOfSource(owner *render.Object, spec, chartSpec model.Value) error {
	r := rel.r
	ref := sourceRef(owner, cmp.Or(spec.Find("chartRef"), chartSpec.Find("sourceRef")))
	rel.fromOCI = ref.Kind == "OCIRepository"
	source := r.LookUp(ref)
	referenced := source.Object
	if ref.Kind == "HelmChart" && referenced != nil {
		chartSpec = referenced.Find("spec")
		r.NoteUnmodeled(referenced, chartSpec, helmChartFields)
		ref = sourceRef(referenced, chartSpec.Find("sourceRef"))
		source = r.LookUp(ref)
	}

	rel.setDefaults(spec, chartSpec)
	name := chartSpec.Find("chart").Text()
	r.Names = append(r.Names, path.Base(cmp.Or(name, ref.Name)))
	if ref.Kind == "GitRepository" || ref.Kind == "Bucket" {
		return rel.findChartInGit(ref, chartSpec)
	}
	url := rel.findPublishedChart(ref, source, chartSpec)

	// Inside the cluster, Flux has already downloaded the chart.
	if live := r.Graph.Live; live != nil {
		liveChart, err := live.Chart(r.Definition().Object, cmp.Or(referenced, new(render.Object)).Object)
		if err != nil {
			return err
		}
		if liveChart != nil {
			rel.Chart = &chart.Chart{Load: func() (*helm.Chart, error) { return helm.LoadArchive(liveChart.Archive) }}
			rel.Version = liveChart.Version
			return nil
		}
	}
	if url != "" {
		return nil
	}

	// The URL is unknown: tell the user where the source object should have come from.
	what := "its chart is remote, and " + ref.Kind + " " + ref.Name
	if unbuilt := unbuiltSources(r, ref, source); len(unbuilt) > 0 {
		return &render.RemoteError{What: what + " (" + r.Graph.Display(unbuilt[0].Origin.File) + ") is in a kustomization that does not build", Name: name, Remedy: "repair that kustomization", Err: errUnbuiltSource}
	}
	return &render.RemoteError{What: what + " is not in the repository", Name: name, Remedy: "add the " + ref.Kind + " to the input and run with --fetch", Err: errNoSource}
}

// ReleaseOfTemplate starts the release that another controller, such as k0rdent, makes from a chartSpec
// or chartRef. It has no chart if the source is not known.
func ReleaseOfTemplate(r *render.Recipe, template *render.Object, spec model.Value) chart.Release {
	if !spec.Find("chartSpec").Exists() && !spec.Find("chartRef").Exists() {
		return chart.Release{}
	}

	rel := &helmRelease{r: r, Release: chart.Release{FollowsLock: true}}
	rel.VersionSuffix = rel.versionSuffix
	if rel.findChartOfSource(template, spec, spec.Find("chartSpec")) != nil {
		return chart.Release{}
	}
	return rel.Release
}

// unbuiltSources finds the Flux source ref in the files of kustomizations that fail to build. It
// returns nil if a unit that does build delivers that source.
func unbuiltSources(r *render.Recipe, ref model.Reference, delivered render.Found) []*render.Object {
	// A source without a URL is only a patch, which the failed build did not apply.
	hasURL := func(o *render.Object) bool { return o != nil && o.Find("spec", "url").Exists() }
	if hasURL(delivered.Object) || slices.ContainsFunc(delivered.Delivered, hasURL) {
		return nil
	}
	return lists.Filter(r.Find(render.UnbuiltKey(ref)), func(o *render.Object) bool { return o.Namespace == "" || o.Namespace == ref.Namespace })
}

// setDefaults reads which files replace the chart's values.yaml.
func (rel *helmRelease) setDefaults(spec, chartSpec model.Value) {
	rel.DefaultFiles = manifest.StringItems(chartSpec.Find("valuesFiles"))
	rel.OptionalDefaults = manifest.IsTrue(chartSpec.Find("ignoreMissingValuesFiles"))
	if file := chartSpec.Find("valuesFile").Text(); file != "" {
		rel.DefaultFiles = append([]string{file}, rel.DefaultFiles...)
	}
	addValuesFilesToApproval(rel.r, rel.DefaultFiles)
	// With valuesFiles, any edit of the HelmChart changes the chart's version; see versionSuffix.
	if len(rel.DefaultFiles) > 0 {
		// A HelmChart that a release makes inherits its interval.
		interval := cmp.Or(chartSpec.Find("interval").Text(), spec.Find("interval").Text())
		rel.helmChartSpec = manifest.Hash(manifest.Canonical(chartSpec, "interval"), interval)
		rel.r.RecordInput(rel.helmChartSpec)
	}
}

// findChartInGit finds a chart in a GitRepository or Bucket.
func (rel *helmRelease) findChartInGit(ref model.Reference, chartSpec model.Value) error {
	r, name := rel.r, chartSpec.Find("chart").Text()
	rel.perRevision = chartSpec.Find("reconcileStrategy").Text() == "Revision"
	addReconcileStrategyToApproval(r, rel.perRevision)
	s, err := openSource(r, ref, path.Join(name, chartMarkerFile(name)))
	if err != nil {
		return err
	}
	if dir, ok := r.Folder(s, name); ok {
		rel.Chart, rel.Source = chart.Local(r, s, dir), s
		rel.DefaultFiles = lists.Map(rel.DefaultFiles, func(file string) string { return s.Path(file) })
		r.Read(s, rel.DefaultFiles...)
		r.Content |= chart.ContentNamedInFiles(s, rel.DefaultFiles)
	}
	return nil
}

// findPublishedChart finds a published chart. It returns the URL, "" if that is not known.
func (rel *helmRelease) findPublishedChart(ref model.Reference, source render.Found, chartSpec model.Value) (url string) {
	r, version := rel.r, cmp.Or(chartSpec.Find("version").Text(), "*")
	var oci *fetch.Artifact
	if repository := source.Object; repository != nil {
		spec := repository.Find("spec")
		url = spec.Find("url").Text()
		r.NoteUnmodeled(repository, spec, chartSourceFields)
		r.RecordInput(repository.Tokens())
		if ref.Kind == "OCIRepository" {
			selected, _ := revisionOf(spec)
			oci = new(layerSelectionOf(spec).Artifact(url, selected))
			version = cmp.Or(strings.TrimPrefix(selected, "semver:"), "latest")
		}
	}
	if unbuilt := unbuiltSources(r, ref, source); len(unbuilt) == 1 && ref.Kind == "HelmRepository" {
		url = unbuilt[0].Find("spec", "url").Text()
	}
	addChartSourceToApproval(r, ref)
	recordCopies(r, artifactCopies(r, ref))
	addSourceURLsToApproval(r, source.Delivered)
	rel.Chart = chart.Remote(r, url, chartSpec.Find("chart").Text(), version)
	if oci != nil {
		rel.Chart = chart.FromArtifact(r, *oci)
	}
	return url
}

// versionSuffix reports whether Flux appends build metadata to the chart's version, as in 1.2.3+abc123.
// The suffix is not known here, so it returns a mark for the fields that print the version. The mark's
// Token changes whenever the suffix would.
func (rel *helmRelease) versionSuffix(c *helm.Chart) (mark render.Opaque, changes bool) {
	r := rel.r
	switch {
	case rel.Version != "":
		return render.Opaque{}, false // the live cluster gave the exact version
	case rel.perRevision:
		return render.Opaque{Token: r.StepState.ChangeDigest(), Random: true, Reason: "depends on the chart version, which reconcileStrategy: Revision changes with every commit"}, true
	case rel.fromOCI:
		return render.Opaque{Token: manifest.Hash("digest", c.Digest()), Reason: "depends on the chart version, to which Flux adds the digest of the OCIRepository"}, true
	case len(rel.DefaultFiles) == 0:
		return render.Opaque{}, false
	case r.Graph.Live != nil && rel.Source == nil:
		return render.Opaque{}, false // a preflight gets a published chart from Flux
	}
	return render.Opaque{Token: manifest.Hash("generation", rel.helmChartSpec, c.Version()), Reason: "depends on the chart version, to which valuesFiles adds the generation of the HelmChart"}, true
}

var (
	errNoSource      = errors.New("add that object to the input, so that --fetch knows the URL")
	errUnbuiltSource = errors.New("repair that kustomization, so that the URL and version are known")
)

// chartMarkerFile returns the file whose presence shows that a path is a chart, or "" for an archive.
func chartMarkerFile(name string) string {
	if revision.IsArchive(name) {
		return ""
	}
	return discover.ChartFile
}
