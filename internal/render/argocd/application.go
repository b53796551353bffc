// Package argocd plans the units of Argo CD: Applications and ApplicationSets.
package argocd

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"sync"

	jsonpatch "github.com/evanphx/json-patch/v5"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/appset"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Application says how to plan an Argo CD Application.
var Application = render.Kind{Plan: planApplication, Paths: sourcePaths}

// sourcePaths lists the paths of an Application. For an ApplicationSet it gives the part before any "{{".
func sourcePaths(_ *render.Graph, def *render.Object) []render.SourcePath {
	spec := def.Find("spec")
	var paths []render.SourcePath
	for _, source := range sourcesOf(cmp.Or(spec.Find("template", "spec"), spec)) {
		fixed, _, _ := strings.Cut(source.Find("path").Text(), "{{")
		paths = append(paths, render.SourcePath{URL: source.Find("repoURL").Text(), Path: fixed})
	}
	return paths
}

// sourcesOf lists the sources of an Application's spec.
func sourcesOf(spec model.Value) []model.Value {
	if sources := spec.Find("sources").Items(); len(sources) > 0 {
		return sources
	}
	return []model.Value{cmp.Or(spec.Find("sourceHydrator", "drySource"), spec.Find("source"))}
}

func gitSourceOf(source model.Value) render.GitSource {
	return render.GitSource{URL: source.Find("repoURL").Text(), Ref: source.Find("targetRevision").Text(), TagPrefix: source.Find("tagPrefix").Text()}
}

// planApplication fills in the recipe of an Application: it records the inputs, whose digests detect a
// change and identify an approval, and adds the steps that render each source as Argo CD would.
func planApplication(r *render.Recipe) {
	def := r.Definition()
	spec := def.Find("spec")
	namespace := spec.Find("destination", "namespace").Text()
	addSyncSettingsToApproval(r, spec)
	r.NoteUnmodeled(def, spec, applicationFields)
	build := &sourceBuild{Recipe: r, revision: someRevision}
	build.planSources()
	build.markUnstableFields()
	r.Unrelated = sync.OnceValue(build.isUnrelated)
	r.SetKindSearch(build.namesKind)
	if def.Globbing != "" { // an ApplicationSet generated it under only one of Argo CD's two glob modes
		r.RecordInput(def.Globbing)
		r.HiddenInput("the ApplicationSet generates this Application only if Argo CD uses its "+def.Globbing+" file globbing", def.Globbing)
	}
	r.FillVariables()
	r.AddStep(func(out *render.Output) {
		out.DefaultNamespace(namespace)
		// As in Argo CD, the last of several objects with one name wins.
		last := map[model.Reference]*render.Object{}
		for _, o := range out.Objects {
			last[o.Reference()] = o
		}
		out.Objects = slices.DeleteFunc(out.Objects, func(o *render.Object) bool {
			return last[o.Reference()] != o || SyncRoleOf(o.Object) == SyncIgnores
		})
	})
}

// sourceBuild plans the sources of an Application as one repo-server would build them.
type sourceBuild struct {
	*render.Recipe
	// revision is a placeholder for the commit, which is not made yet.
	revision string
	// repeatValues applies a values file as often as it is listed, as Argo CD did before 3.5.
	repeatValues bool
	// clusters are the clusters in the input. A placeholder for an unknown cluster never matches their names.
	clusters []appset.Cluster

	// charts are the charts of all Helm sources, and lastChart is the one that was planned last.
	charts    []*chart.Chart
	lastChart *chart.Chart
	// env holds the build variables of the current source.
	env buildEnv
	// These say whether revision and repeatValues can affect the output.
	usesRevision, hasRepeatedValuesFiles bool
	// helmOptions and valuesFiles are the texts that give a chart its values.
	helmOptions string
	valuesFiles []string
	// hasHiddenValues is true if a chart has further values that cannot be read.
	hasHiddenValues bool
}

// isUnrelated reports whether the Application certainly has nothing machine-related: each source is a
// chart or only provides values, all values can be read, and no text names a machine kind.
func (r *sourceBuild) isUnrelated() bool {
	def := r.Definition()
	providesOnlyValues := func(source model.Value) bool {
		return source.Find("ref").Exists() && source.Find("path").Text() == "" && source.Find("chart").Text() == ""
	}
	switch {
	case r.hasHiddenValues, r.valuesReadFiles(), len(r.Graph.Variables) > 0:
		return false
	case !r.Remote && r.Content&^manifest.Values != 0: // local files name more than ConfigMaps and Secrets
		return false
	case len(r.charts) != len(slices.DeleteFunc(slices.Clone(sourcesOf(def.Find("spec"))), providesOnlyValues)): // a source is no chart
		return false
	case slices.ContainsFunc(r.charts, func(c *chart.Chart) bool { return !c.IsUnrelated() }):
		return false
	}
	texts := append(slices.Clone(r.valuesFiles), r.helmOptions)
	return !slices.ContainsFunc(texts, chart.NamesMachines) && !chart.SpecNamesMachines(def.Find("spec"))
}

// namesKind reports whether the text of the Application, its values or its charts mentions a kind.
func (r *sourceBuild) namesKind(kind string) bool {
	for _, text := range append(slices.Clone(r.valuesFiles), r.helmOptions) {
		if chart.NamesKind(text, kind) {
			return true
		}
	}
	for _, c := range r.charts {
		if c.NamesKind(r.Graph, kind) {
			return true
		}
	}
	return chart.SpecNamesKind(r.Definition().Find("spec"), kind)
}

// valuesReadFiles reports whether `tpl` may make a chart read files that its templates do not.
func (r *sourceBuild) valuesReadFiles() bool {
	return chart.ReadsFiles(r.helmOptions) || slices.ContainsFunc(r.valuesFiles, chart.ReadsFiles)
}

func (r *sourceBuild) planSources() {
	for _, source := range sourcesOf(r.Definition().Find("spec")) {
		r.RecordField(source, "path", "repoURL", "targetRevision", "name")
		r.NoteUnmodeled(r.Definition(), source, argoSourceFields)
		r.planSource(source)
	}
}

// planSource plans one source: a published chart, or a folder in git. A source that cannot be opened
// becomes a gap (a part that is not rendered).
func (r *sourceBuild) planSource(source model.Value) {
	src, name := gitSourceOf(source), source.Find("path").Text()
	r.env = newBuildEnv(r.Definition(), source, r.revision)
	if source.Find("chart").Text() != "" || strings.HasPrefix(src.URL, "oci://") {
		r.planPublishedChart(source)
		return
	}
	if name == "" && source.Find("ref").Exists() {
		return // it only provides values files
	}
	s, err := r.Open(src, name)
	if err != nil {
		r.readValuesFiles(source, new(chart.Release), "") // they may be in this repository
		r.AddGap(render.UnavailableGap(err))
		return
	}
	r.planFolder(s, source)
}

// planFolder plans the folder that a source names, with the tool that Argo CD picks for it.
func (r *sourceBuild) planFolder(s *render.Source, source model.Value) {
	dir, ok := r.Folder(s, source.Find("path").Text())
	if !ok {
		return
	}
	source = applyOverrideFiles(r.Recipe, s, dir, withoutEmptyOptions(source))
	r.noteVariables(source)
	tools := lists.Filter([]string{"plugin", "helm", "kustomize", "directory"}, func(tool string) bool { return source.Find(tool).Exists() })
	if len(tools) > 1 && tools[0] != "plugin" {
		gap := render.NewGap(
			"its source has "+strings.Join(tools, " and ")+" options, which Argo CD refuses",
			"remove the options of all tools but one from the source",
		)
		gap.Cause = render.MattersIfChanged
		gap.Extent = render.OnlyFields
		r.AddGap(gap)
	}
	tool := append(tools, detectTool(s.Tree, dir))[0] // explicit options win over detection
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
	src, name := gitSourceOf(source), source.Find("chart").Text()
	r.RecordField(source.Find("repoURL"))
	r.noteVariables(source)
	if !strings.HasPrefix(src.URL, "oci://") {
		if !strings.Contains(src.URL, "://") {
			src.URL = "oci://" + src.URL
		}
		r.planHelm(source, &chart.Release{Chart: chart.Remote(r.Recipe, src.URL, name, src.Ref)}, "")
		return
	}
	// With this scheme the URL names the artifact, and Argo CD ignores the field `chart`. Stored
	// approvals still include that field.
	c := chart.RemoteByURL(r.Recipe, src.URL, name, src.Ref)
	r.Names = append(r.Names, name)
	inside := source.Find("path")
	// The chart is at the root of the artifact, unless the source has a path to a folder inside it.
	if path.Join("/", inside.Text()) == "/" {
		r.planHelm(source, &chart.Release{Chart: c}, "")
		return
	}
	r.RecordInCacheKey(inside.Text())
	s, err := r.artifactFiles(src)
	if err == nil {
		r.planFolder(s, source)
		return
	}
	// Without the download, the unit gets a chart that fails to load, which is reported as a gap.
	r.UnmodeledField(r.Definition(), inside)
	r.planHelm(source, &chart.Release{Chart: &chart.Chart{Load: func() (*helm.Chart, error) { return nil, err }}}, "")
}

// artifactFiles downloads an OCI artifact. Unlike a git source, it is never taken for this repository.
func (r *sourceBuild) artifactFiles(src render.GitSource) (*render.Source, error) {
	var t *revision.Tree
	err := fetch.ErrDisabled
	if !r.IsExcluded() {
		t, err = r.Graph.DownloadSource(src)
	}
	if err != nil {
		return nil, &render.RemoteError{What: "its source is a folder of an OCI artifact", Name: path.Base(src.URL), Err: err}
	}
	s := &render.Source{Tree: t, Root: ".", Label: src.URL + "@" + src.Ref + ":"}
	r.RecordInCacheKey(s.Label)
	return s, nil
}

// withoutEmptyOptions drops the tool sections that have only zero values, as the application controller
// does.
func withoutEmptyOptions(source model.Value) model.Value {
	// These only modify other options.
	modifiers := []string{"forceCommonLabels", "forceCommonAnnotations", "commonAnnotationsEnvsubst", "labelWithoutSelector", "labelIncludeTemplates"}
	var empty []string
	for _, tool := range []string{"helm", "kustomize", "directory"} {
		hasEffect := false
		for key, v := range source.Find(tool).Fields() {
			if !slices.Contains(modifiers, key) && !isZero(key, v) {
				hasEffect = true
			}
		}
		if source.Find(tool).Present() && !hasEffect {
			empty = append(empty, tool)
		}
	}
	if len(empty) == 0 {
		return source
	}
	root := source.Node()
	for _, tool := range empty {
		manifest.SetAt(root, []string{tool}, nil)
	}
	return model.NewValue(root)
}

// isZero reports whether an option has the zero value of its type.
func isZero(key string, v model.Value) bool {
	switch {
	case key == "jsonnet":
		return len(v.Find("extVars").Items())+len(v.Find("tlas").Items())+len(v.Find("libs").Items()) == 0
	case v.IsScalar():
		return v.Text() == "" || poolspec.Text(v) == "false" || !v.Exists()
	}
	return v.Blank()
}

// detectTool finds the tool for a source without options. The last file that names one wins.
func detectTool(t *revision.Tree, dir string) string {
	tool := "directory"
	entries, _ := t.ReadDir(dir) // what cannot be read names no tool
	for _, e := range entries {
		switch {
		case e.IsDir():
			continue
		case kustomize.IsFile(e.Name()):
			tool = "kustomize"
		case strings.HasSuffix(e.Name(), discover.ChartFile):
			tool = "helm"
		}
	}
	return tool
}

// applyOverrideFiles merges the .argocd-source*.yaml files of a folder into a source.
func applyOverrideFiles(r *render.Recipe, s *render.Source, dir string, source model.Value) model.Value {
	def := r.Definition()
	for _, suffix := range []string{"", "-" + def.Name, "-" + def.Namespace + "_" + def.Name} {
		name := path.Join(dir, ".argocd-source"+suffix+".yaml")
		if !s.Tree.IsFile(name) {
			continue
		}
		r.Read(s, name)
		f := r.Graph.Store().File(s.Tree, name)
		if f.Err == nil && !f.Document().Exists() {
			continue
		}
		original, _ := manifest.ToJSON(source) // merging fails without it
		patch, _ := manifest.ToJSON(f.Document())
		merged, err := jsonpatch.MergePatch(original, patch)
		if err != nil || f.Err != nil {
			r.AddGap(render.BrokenGap(cmp.Or(f.Err, manifest.Errorf(model.Position{File: s.Show(name), Line: 1}, "not a map of source options"))))
			continue
		}
		source = r.Graph.Parse(name, merged, 0).Document()
	}
	return source
}

// planPlugin records what a config management plugin is likely to read, and adds a gap (an unrendered
// part). The plugin is not run, so plain manifests among those files are still checked by themselves.
func planPlugin(r *render.Recipe, s *render.Source, dir string) {
	r.Consult(s, lists.Filter(s.Tree.Files(dir), render.MayAffectOutput)...)
	r.Consult(s, kustomize.Load(s.Tree, r.Graph.Store(), dir, model.Value{}).Inputs...)
	manifest.VisitScalars(r.Definition().Find("spec"), func(v model.Value) {
		for word := range strings.FieldsSeq(v.Text()) {
			r.Consult(s, lists.Filter([]string{path.Join(dir, word), s.Path(word)}, s.Tree.IsFile)...)
		}
	})
	// For a source in this repository, the gap also changes with the files that those inputs refer to.
	if s.Label == "" {
		inputs := lists.SortedUnique(r.InputFiles())
		r.Own(dir, lists.Filter(r.Graph.ReferencedFiles(inputs), func(name string) bool {
			_, isInput := slices.BinarySearch(inputs, name)
			return !isInput
		}), nil)
	}
	r.AddGap(render.UnsupportedGap("it uses a config management plugin of Argo CD, which is not run"))
}
