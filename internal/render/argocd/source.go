package argocd

import (
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/appset"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// sourceBuild plans the sources of an Application as Argo CD's repo-server would build them. Planning renders
// nothing. It adds the steps to the Recipe, and records their inputs, by which a changed Application is recognized.
type sourceBuild struct {
	*render.Recipe
	// revision is a placeholder for the commit, which is not made yet.
	revision string
	// repeatsValuesFiles applies a values file as often as it is listed, as Argo CD did before 3.4.
	repeatsValuesFiles bool
	// clusters are those whose Secrets are in the input. It is set only to guess the source that an
	// ApplicationSet gives some other cluster: values/{{name}}.yaml then cannot be the file of one of these.
	clusters []appset.Cluster
	// clusterFile, if set, is the one file that such a path stands for. Otherwise, all that match are merged.
	clusterFile string

	// The fields below are filled in as the sources are planned.

	// charts are the charts of all Helm sources, and lastChart is the one that was planned last.
	charts    []*chart.Chart
	lastChart *chart.Chart
	// lastRelease has the options and values of lastChart.
	lastRelease *chart.Release
	// env holds the build variables of the current source.
	env buildEnv
	// These say whether revision and repeatsValuesFiles can affect the output.
	usesRevision, hasRepeatedValuesFiles bool
	// helmOptions and valuesFiles are the texts that give a chart its values.
	helmOptions string
	valuesFiles []string
	// hasHiddenValues is true if a chart has further values that cannot be read.
	hasHiddenValues bool
	// clusterFiles has the matches of each path such as values/{{name}}.yaml.
	clusterFiles [][]string
}

func (r *sourceBuild) planSources() {
	for _, source := range sourcesOf(r.Definition().Find("spec")) {
		exceptLocation := []string{"path", "repoURL", "targetRevision", "name"} // planSource records that.
		r.RecordField(source, exceptLocation...)
		r.NoteUnmodeled(r.Definition(), source, argoSourceFields) // An edit of a field that we do not know is reported.
		r.planSource(source)
	}
}

// planSource plans one source: a published chart, or a folder in git. A source that cannot be opened
// becomes a render.Gap, which needs an approval if its inputs change.
func (r *sourceBuild) planSource(source model.Value) {
	location, dir := gitSourceOf(source), source.Find("path").Text()
	r.env = newBuildEnv(r.Definition(), source, r.revision)
	if source.Find("chart").Text() != "" || strings.HasPrefix(location.URL, "oci://") {
		r.planPublishedChart(source)
		return
	}
	if providesOnlyValues(source) {
		return
	}
	s, err := r.Open(location, dir)
	if err != nil {
		r.readValuesFiles(source, nil, "") // they may be in this repository, and an edit of them must be noticed
		gap := render.UnavailableGap(err)
		gap.Kind = render.SourceUnread
		r.AddGap(gap)
		return
	}
	r.planFolder(s, source)
}

// planFolder plans the folder that a source names, with the tool that Argo CD picks for it. s has the files of
// the source's repository or artifact.
func (r *sourceBuild) planFolder(s *render.Source, source model.Value) {
	dir, ok := r.Folder(s, source.Find("path").Text())
	if !ok {
		return
	}
	source = applyOverrideFiles(r.Recipe, s, dir, withoutEmptyOptions(source))
	r.noteVariables(source)
	configuredTools := lists.Filter([]string{"plugin", "helm", "kustomize", "directory"}, func(tool string) bool { return source.Find(tool).Exists() })
	if len(configuredTools) > 1 && configuredTools[0] != "plugin" {
		gap := render.NewGap(
			"its source has "+strings.Join(configuredTools, " and ")+" options, which Argo CD refuses",
			"remove the options of all tools but one from the source",
		)
		// The source is still rendered with the first tool, so the gap counts only if its inputs change.
		gap.Cause = render.MattersIfChanged
		gap.Extent = render.OnlyFields
		r.AddGap(gap)
	}

	tool := detectTool(s.Tree, dir)
	if len(configuredTools) > 0 {
		tool = configuredTools[0]
	}
	switch tool {
	case "plugin":
		planPlugin(r.Recipe, s, dir)
	case "helm":
		r.planHelm(source, &chart.Release{Chart: chart.LocalWithoutExamples(r.Recipe, s, dir), Source: s}, dir)
	case "kustomize":
		r.ClaimFolder(s, dir)
		r.planKustomize(s, dir, source.Find("kustomize"))
	default:
		r.ClaimFolder(s, dir)
		planDirectory(r.Recipe, s, dir, source.Find("directory"))
	}
}

// planPublishedChart plans a source in a Helm repository or an OCI registry.
func (r *sourceBuild) planPublishedChart(source model.Value) {
	location, name := gitSourceOf(source), source.Find("chart").Text()
	r.RecordField(source.Find("repoURL"))
	r.noteVariables(source)
	if render.IsOCI(location.URL) {
		r.planOCIArtifact(source)
		return
	}
	if !strings.Contains(location.URL, "://") { // Argo CD takes a Helm repository without a scheme for a registry
		location.URL = "oci://" + location.URL
	}
	r.planHelm(source, &chart.Release{Chart: chart.Remote(r.Recipe, location.URL, name, location.Ref)}, "")
}

// planOCIArtifact plans a source whose repoURL starts with oci://. That URL names the artifact itself, and
// Argo CD ignores the field `chart`. Stored approvals still include that field.
func (r *sourceBuild) planOCIArtifact(source model.Value) {
	location, name := gitSourceOf(source), source.Find("chart").Text()
	c := chart.RemoteByURL(r.Recipe, location.URL, name, location.Ref)
	r.Names = append(r.Names, name)
	inside := source.Find("path")
	// The chart is at the root of the artifact, unless the source has a path to a folder inside it.
	if path.Join("/", inside.Text()) == "/" {
		r.planHelm(source, &chart.Release{Chart: c}, "")
		return
	}
	r.RecordInCacheKey(inside.Text())
	s, err := r.artifactFiles(location)
	if err == nil {
		r.planFolder(s, source)
		return
	}
	// Without the download, the unit gets a chart that fails to load, which is reported as a gap.
	r.UnmodeledField(r.Definition(), inside)
	r.planHelm(source, &chart.Release{Chart: &chart.Chart{Load: func() (*helm.Chart, error) { return nil, err }}}, "")
}

// artifactFiles downloads an OCI artifact. Unlike a git source, it is never taken for this repository.
func (r *sourceBuild) artifactFiles(location render.GitSource) (*render.Source, error) {
	var t *revision.Tree
	err := fetch.ErrDisabled
	if !r.IsExcluded() {
		t, err = r.Graph.DownloadSource(location)
	}
	if err != nil {
		return nil, &render.RemoteError{What: "its source is a folder of an OCI artifact", Name: path.Base(location.URL), Err: err}
	}
	s := &render.Source{Tree: t, Root: ".", Label: location.URL + "@" + location.Ref + ":"}
	r.RecordInCacheKey(s.Label)
	return s, nil
}

// planPlugin records what a config management plugin is likely to read, and adds a gap for its output.
// The plugin is not run, so the files are only consulted: plain manifests among them are still checked by themselves.
func planPlugin(r *render.Recipe, s *render.Source, dir string) {
	filesInFolder := lists.Filter(s.Tree.Files(dir), render.MayAffectOutput)
	r.Consult(s, filesInFolder...)
	filesOfKustomization := kustomize.Load(s.Tree, r.Graph.Store(), dir, model.Value{}).Inputs
	r.Consult(s, filesOfKustomization...)

	// Any word in the Application, as in the plugin's env, may be a path from the folder or from the root.
	manifest.VisitScalars(r.Definition().Find("spec"), func(v model.Value) {
		for word := range strings.FieldsSeq(v.Text()) {
			r.Consult(s, lists.Filter([]string{path.Join(dir, word), s.Path(word)}, s.Tree.IsFile)...)
		}
	})
	// For a source in this repository, the gap also changes with the files that those inputs refer to.
	if s.IsRenderedRevision() {
		inputs := lists.SortedUnique(r.InputFiles())
		indirectInputs := lists.Filter(r.Graph.ReferencedFiles(inputs), func(name string) bool {
			_, isInput := slices.BinarySearch(inputs, name)
			return !isInput
		})
		r.Own(dir, indirectInputs, nil)
	}
	r.AddGap(pluginGap(r, s, dir))
}

// pluginGap offers --ignore if the plugin's folder is the whole repository. Every edit of a manifest is then an edit
// of its input, and --unrelated has no effect, because the pools are in that folder too.
func pluginGap(r *render.Recipe, s *render.Source, dir string) render.Gap {
	gap := render.UnsupportedGap("it uses a config management plugin of Argo CD, which is not run")
	if leaveOut, found := r.Graph.IgnoreFileAdvice("the file that defines the Application", r.Definition().Origin.File); found && s.Own && dir == s.Path(".") {
		gap.Advice.Remedy = model.Advise("if you know that the plugin creates no machines, " + leaveOut +
			" (the gate then checks neither the plugin's output nor anything else that this file defines); otherwise " + model.RenderAdvice)
	}
	return gap
}
