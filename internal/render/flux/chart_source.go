package flux

import (
	"cmp"
	"errors"
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// chartSource says where the chart of a HelmRelease comes from. It is the common form of:
//
//	chart: {spec: {chart: ./pool, sourceRef: {kind: GitRepository, name: flux-system}}}
//	chartRef: {kind: HelmChart, name: pool}
//	chartRef: {kind: OCIRepository, name: pool}
//
// While they find the chart, the functions below feed two digests of the release. RecordInput feeds the one
// that tells whether the release has changed. The add...ToApproval functions also feed the one that a user's
// approval stores, and both digests depend on the order of the calls, which must not change.
type chartSource struct {
	// ref names the Flux source that holds the chart, and repository is what the input has of that name.
	ref        model.Reference
	repository render.Found
	// chartSpec is the spec of the HelmChart, or its template in the release. The third form has none.
	chartSpec model.Value
	// interval is that of the HelmChart, which defaults to that of the release.
	interval string

	// directKind and directObject are what the release itself refers to. They differ from ref and
	// repository only in the second form. directObject is nil if it is not in the input.
	directKind   string
	directObject *model.Object
}

// foundChart is a chart as source-controller would package it.
type foundChart struct {
	chart *chart.Chart
	// gitSource holds a chart from a GitRepository or Bucket. It is nil for a published chart.
	gitSource *render.Source
	// valuesFiles replace the chart's values.yaml. They are paths of gitSource, or else of the chart.
	valuesFiles              []string
	ignoreMissingValuesFiles bool
	version                  chartVersion
}

// exists is false if a git source lacks the chart's folder, which Recipe.Folder has reported.
func (found foundChart) exists() bool { return found.chart != nil }

// applyTo makes rel a release of the chart.
func (found foundChart) applyTo(r *render.Recipe, rel *chart.Release) {
	rel.Chart = found.chart
	rel.Source = found.gitSource
	rel.DefaultFiles = found.valuesFiles
	rel.OptionalDefaults = found.ignoreMissingValuesFiles
	rel.Version = found.version.exact
	rel.VersionSuffix = func(c *helm.Chart) (render.Opaque, bool) { return found.version.unknownSuffix(r.StepState, c) }
}

// resolveChartSource follows spec.chartRef, or else the sourceRef of chartSpec. Both are parts of owner.
func resolveChartSource(r *render.Recipe, owner *render.Object, spec, chartSpec model.Value) chartSource {
	ref := sourceRef(owner, cmp.Or(spec.Find("chartRef"), chartSpec.Find("sourceRef")))
	direct := r.LookUp(ref)
	source := chartSource{ref: ref, repository: direct, chartSpec: chartSpec, directKind: ref.Kind}
	if direct.Object != nil {
		source.directObject = direct.Object.Object
	}

	if helmChart := direct.Object; ref.Kind == "HelmChart" && helmChart != nil {
		source.chartSpec = helmChart.Find("spec")
		r.NoteUnmodeled(helmChart, source.chartSpec, helmChartFields)
		source.ref = sourceRef(helmChart, source.chartSpec.Find("sourceRef"))
		source.repository = r.LookUp(source.ref)
	}

	source.interval = cmp.Or(source.chartSpec.Find("interval").Text(), spec.Find("interval").Text())
	return source
}

// chartName is a path for a chart in git, and empty for an OCIRepository.
func (s chartSource) chartName() string { return s.chartSpec.Find("chart").Text() }

func (s chartSource) isGit() bool { return s.ref.Kind == "GitRepository" || s.ref.Kind == "Bucket" }

// valuesFiles lists the deprecated valuesFile, and then valuesFiles.
func (s chartSource) valuesFiles() []string {
	files := manifest.StringItems(s.chartSpec.Find("valuesFiles"))
	if file := s.chartSpec.Find("valuesFile").Text(); file != "" {
		return append([]string{file}, files...)
	}
	return files
}

// findChart finds the chart, and records it as an input. A published chart is not downloaded yet.
func (s chartSource) findChart(r *render.Recipe) (foundChart, error) {
	r.Names = append(r.Names, path.Base(cmp.Or(s.chartName(), s.ref.Name))) // --unrelated accepts this name
	if files := s.valuesFiles(); len(files) > 0 {
		addValuesFilesToApproval(r, files)
		// With valuesFiles, Flux appends the HelmChart's generation to the chart's version. So any edit of
		// that spec can change the output.
		r.RecordInput(s.helmChartDigest())
	}

	if s.isGit() {
		return s.findChartInGit(r)
	}
	return s.findPublishedChart(r)
}

// packaged returns c with the settings of the HelmChart.
func (s chartSource) packaged(g *render.Graph, c *chart.Chart) foundChart {
	return foundChart{
		chart:                    c,
		valuesFiles:              s.valuesFiles(),
		ignoreMissingValuesFiles: poolspec.IsTrue(s.chartSpec.Find("ignoreMissingValuesFiles")),
		version:                  s.version(g),
	}
}

func (s chartSource) findChartInGit(r *render.Recipe) (foundChart, error) {
	addReconcileStrategyToApproval(r, s.isPackagedPerRevision())
	if !s.isPackagedPerRevision() {
		// Flux ignores edits of the chart until its version or this spec changes; see render.KeepsPackagedChart.
		r.VersionedHelmChart = s.helmChartDigest()
	}
	name := s.chartName()
	gitSource, err := openSource(r, s.ref, path.Join(name, chartMarkerFile(name)))
	if err != nil {
		return foundChart{}, err
	}
	dir, exists := r.Folder(gitSource, name)
	if !exists {
		return foundChart{}, nil
	}

	found := s.packaged(r.Graph, chart.Local(r, gitSource, dir))
	found.gitSource = gitSource
	found.valuesFiles = lists.Map(found.valuesFiles, func(file string) string { return gitSource.Path(file) })
	r.Read(gitSource, found.valuesFiles...)
	// The output may contain any kind of object that the values mention.
	r.Content |= chart.ContentNamedInFiles(gitSource, found.valuesFiles)
	return found, nil
}

// chartMarkerFile returns the file whose presence shows that a path is a chart, or "" for an archive.
func chartMarkerFile(name string) string {
	if revision.IsArchive(name) {
		return ""
	}
	return discover.ChartFile
}

func (s chartSource) findPublishedChart(r *render.Recipe) (foundChart, error) {
	url := s.repositoryURL(r)
	found := s.packaged(r.Graph, s.recordPublishedChart(r, url))

	// A preflight runs in the cluster, where Flux may already have downloaded the chart.
	if live := r.Graph.Live; live != nil {
		downloaded, err := live.Chart(r.Definition().Object, s.directObject)
		if err != nil {
			return foundChart{}, err
		}
		if downloaded != nil {
			found.chart = &chart.Chart{Load: func() (*helm.Chart, error) { return helm.LoadArchive(downloaded.Archive) }}
			found.version.exact = downloaded.Version
			return found, nil
		}
	}

	if url == "" {
		return foundChart{}, s.unknownURLError(r)
	}
	return found, nil
}

// repositoryURL returns "" if the URL is not known. A HelmRepository counts even if the kustomization
// that lists it fails to build, because the cluster keeps what was applied before.
func (s chartSource) repositoryURL(r *render.Recipe) string {
	if unbuilt := unbuiltSources(r, s.ref, s.repository); len(unbuilt) == 1 && s.ref.Kind == "HelmRepository" {
		return unbuilt[0].Find("spec", "url").Text()
	}
	if s.repository.Object == nil {
		return ""
	}
	return s.repository.Object.Find("spec", "url").Text()
}

// recordPublishedChart records the source and the version, and returns the chart that they select.
func (s chartSource) recordPublishedChart(r *render.Recipe, url string) *chart.Chart {
	repository := s.repository.Object
	if repository != nil {
		r.NoteUnmodeled(repository, repository.Find("spec"), chartSourceFields)
		r.RecordInput(repository.Tokens()) // its encrypted or unknown fields
	}
	addChartSourceToApproval(r, s.ref)
	recordCopies(r, artifactCopies(r, s.ref)) // an ExternalArtifact depends on what its generator copies
	sourcesInGit := s.repository.Delivered
	addSourceURLsToApproval(r, sourcesInGit)

	if repository == nil || s.ref.Kind != "OCIRepository" {
		return chart.Remote(r, url, s.chartName(), cmp.Or(s.chartSpec.Find("version").Text(), "*"))
	}

	spec := repository.Find("spec")
	selected, _ := revisionOf(spec)
	// Remote adds the version to the approval, and lets --fetch contact the host. Its chart is not used,
	// because an OCIRepository selects its tag and layer by Flux's rules rather than Helm's.
	_ = chart.Remote(r, url, s.chartName(), cmp.Or(strings.TrimPrefix(selected, "semver:"), "latest"))
	return chart.FromArtifact(r, layerSelectionOf(spec).Artifact(url, selected))
}

// unknownURLError tells the user where the source object should have come from.
func (s chartSource) unknownURLError(r *render.Recipe) error {
	what := "its chart is remote, and " + s.ref.Kind + " " + s.ref.Name
	if unbuilt := unbuiltSources(r, s.ref, s.repository); len(unbuilt) > 0 {
		return &render.RemoteError{
			What:   what + " (" + r.Graph.Display(unbuilt[0].Origin.File) + ") is in a kustomization that does not build",
			Name:   s.chartName(),
			Remedy: "repair that kustomization",
			Err:    errUnbuiltSource,
		}
	}
	return &render.RemoteError{
		What:   what + " is not in the repository",
		Name:   s.chartName(),
		Remedy: "add the " + s.ref.Kind + " to the input" + render.InBaseToo + " and run with --fetch",
		Err:    &MissingSourceError{Source: s.ref, Err: errNoSource},
	}
}

var (
	errNoSource      = errors.New("add that object to the input, so that --fetch knows the URL")
	errUnbuiltSource = errors.New("repair that kustomization, so that the URL and version are known")
)

// unbuiltSources finds the Flux source ref in the files of kustomizations that fail to build. It
// returns nil if a unit that does build delivers that source.
func unbuiltSources(r *render.Recipe, ref model.Reference, built render.Found) []*render.Object {
	// A source without a URL is only a patch, which the failed build did not apply.
	hasURL := func(o *render.Object) bool { return o != nil && o.Find("spec", "url").Exists() }
	resolved, candidatesInGit := built.Object, built.Delivered
	if hasURL(resolved) || slices.ContainsFunc(candidatesInGit, hasURL) {
		return nil
	}
	return lists.Filter(r.Find(render.UnbuiltKey(ref)), func(o *render.Object) bool { return o.Namespace == "" || o.Namespace == ref.Namespace })
}
