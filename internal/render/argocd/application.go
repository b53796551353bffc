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

// Application is the unit kind of the application controller.
var Application = render.Kind{Plan: planApplication, Paths: sourcePaths}

// sourcePaths lists the paths of an Application, or the fixed part of those in a template of one.
func sourcePaths(_ *render.Graph, def *render.Object) []render.SourcePath {
	spec := def.Find("spec")
	var paths []render.SourcePath
	for _, from := range sourcesOf(cmp.Or(spec.Find("template", "spec"), spec)) {
		fixed, _, _ := strings.Cut(from.Find("path").Text(), "{{")
		paths = append(paths, render.SourcePath{URL: from.Find("repoURL").Text(), Path: fixed})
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

func gitSourceOf(from model.Value) render.GitSource {
	return render.GitSource{URL: from.Find("repoURL").Text(), Ref: from.Find("targetRevision").Text(), TagPrefix: from.Find("tagPrefix").Text()}
}

// planApplication plans an Application of Argo CD.
func planApplication(r *render.Recipe) {
	def := r.Definition()
	spec := def.Find("spec")
	namespace := spec.Find("destination", "namespace").Text()
	r.Record(render.InApproval, namespace)
	if options := manifest.Texts(spec.Find("syncPolicy", "syncOptions")); slices.Contains(options, "Force=true") && slices.Contains(options, "Replace=true") {
		r.Record(render.InApproval, "recreate") // switching this on affects objects that do not change
	}
	r.NoteUnmodeled(def, spec, applicationFields)
	build := &sourceBuild{Recipe: r, revision: someRevision}
	build.sources()
	build.markVariants()
	r.Unrelated = sync.OnceValue(build.isUnrelated)
	render.SetKindSearch(r, build.namesKind)
	if def.Globbing != "" {
		r.Record(render.InDigest, def.Globbing)
		r.HiddenInput("its ApplicationSet generates it only with Argo CD's "+def.Globbing+" file globbing", def.Globbing)
	}
	r.FillVariables()
	r.AddStep(func(out *render.Output) {
		out.DefaultNamespace(namespace)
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
	// revision stands in for the commit, which is not made yet.
	revision string
	// repeatValues applies a values file as often as it is listed, as Argo CD did before 3.5.
	repeatValues bool
	// clusters are the known ones, for the paths of an Application with opaque parameters.
	clusters []appset.Cluster

	// lastChart is that of the last Helm source.
	lastChart *chart.Chart
	// charts are those of all Helm sources.
	charts []*chart.Chart
	// env holds the build variables of the current source.
	env buildEnv
	// usesRevision and hasRepeats say whether revision and repeatValues can matter.
	usesRevision, hasRepeats bool
	// helmOptions and valuesFiles are the texts that give a chart its values.
	helmOptions string
	valuesFiles []string
	// hidesValues is true if those texts are not all values of a chart.
	hidesValues bool
}

// isUnrelated lists what makes that certain: each source is a chart or only provides values,
// all values are at hand, and no text names machines.
func (r *sourceBuild) isUnrelated() bool {
	def := r.Definition()
	onlyValues := func(from model.Value) bool {
		return from.Find("ref").Exists() && from.Find("path").Text() == "" && from.Find("chart").Text() == ""
	}
	switch {
	case r.hidesValues, r.valuesReadFiles(), len(r.Graph.Variables) > 0:
		return false
	case !r.Remote && r.Content&^manifest.Values != 0: // a published chart counts as having any content
		return false
	case len(r.charts) != len(slices.DeleteFunc(slices.Clone(sourcesOf(def.Find("spec"))), onlyValues)):
		return false
	case slices.ContainsFunc(r.charts, func(c *chart.Chart) bool { return !c.IsUnrelated() }):
		return false
	}
	texts := append(slices.Clone(r.valuesFiles), r.helmOptions)
	return !slices.ContainsFunc(texts, chart.NamesMachines) && !chart.SpecNamesMachines(def.Find("spec"))
}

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

func (r *sourceBuild) sources() {
	for _, from := range sourcesOf(r.Definition().Find("spec")) {
		r.RecordField(from, "path", "repoURL", "targetRevision", "name")
		r.NoteUnmodeled(r.Definition(), from, argoSourceFields)
		r.source(from)
	}
}

func (r *sourceBuild) source(from model.Value) {
	src, name := gitSourceOf(from), from.Find("path").Text()
	r.env = newBuildEnv(r.Definition(), from, r.revision)
	if from.Find("chart").Text() != "" || strings.HasPrefix(src.URL, "oci://") {
		r.publishedChart(from)
		return
	}
	if name == "" && from.Find("ref").Exists() {
		return // it only provides values files
	}
	s, err := r.Open(src, name)
	if err != nil {
		r.readValuesFiles(from, new(chart.Release), "") // they may be in this repository
		r.AddGap(render.UnavailableGap(err))
		return
	}
	r.sourceFolder(s, from)
}

// sourceFolder plans the folder that a source names, with the tool that Argo CD picks for it.
func (r *sourceBuild) sourceFolder(s *render.Source, from model.Value) {
	dir, ok := r.Folder(s, from.Find("path").Text())
	if !ok {
		return
	}
	from = overridden(r.Recipe, s, dir, withoutEmptyOptions(from))
	r.noteVariables(from)
	tools := lists.Filter([]string{"plugin", "helm", "kustomize", "directory"}, func(tool string) bool { return from.Find(tool).Exists() })
	if len(tools) > 1 && tools[0] != "plugin" {
		r.AddGap(render.Gap{Reason: "its source has " + strings.Join(tools, " and ") + " options, which Argo CD refuses", How: "keep the options of one tool", Cause: render.Latent, Extent: render.OnlyFields})
	}
	switch append(tools, detectTool(s.Tree, dir))[0] {
	case "plugin":
		planPlugin(r.Recipe, s, dir)
	case "helm":
		r.planHelm(from, &chart.Release{Chart: chart.WithoutExamples(r.Recipe, s, dir), Source: s}, dir)
	case "kustomize":
		r.ClaimFolder(s, dir)
		r.planKustomize(s, dir, from.Find("kustomize"))
	default:
		r.ClaimFolder(s, dir)
		planDirectory(r.Recipe, s, dir, from.Find("directory"))
	}
}

// publishedChart plans a source in a Helm repository or an OCI registry.
func (r *sourceBuild) publishedChart(from model.Value) {
	src, name := gitSourceOf(from), from.Find("chart").Text()
	r.RecordField(from.Find("repoURL"))
	r.noteVariables(from)
	if !strings.HasPrefix(src.URL, "oci://") {
		if !strings.Contains(src.URL, "://") {
			src.URL = "oci://" + src.URL
		}
		r.planHelm(from, &chart.Release{Chart: chart.Remote(r.Recipe, src.URL, name, src.Ref)}, "")
		return
	}
	// With this scheme the URL names the artifact, and Argo CD ignores the field chart.
	// Approvals hold that field all the same.
	c := chart.RemoteByURL(r.Recipe, src.URL, name, src.Ref)
	r.Names = append(r.Names, name)
	inside := from.Find("path")
	if path.Join("/", inside.Text()) == "/" {
		r.planHelm(from, &chart.Release{Chart: c}, "")
		return
	}
	r.Record(render.InCacheKey, inside.Text())
	s, err := r.artifactFiles(src)
	if err == nil {
		r.sourceFolder(s, from)
		return
	}
	r.UnmodeledField(r.Definition(), inside)
	r.planHelm(from, &chart.Release{Chart: &chart.Chart{Load: func() (*helm.Chart, error) { return nil, err }}}, "")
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
	r.Record(render.InCacheKey, s.Label)
	return s, nil
}

// withoutEmptyOptions drops the options that say nothing, as the application controller does.
func withoutEmptyOptions(from model.Value) model.Value {
	// These only modify other options.
	modifiers := []string{"forceCommonLabels", "forceCommonAnnotations", "commonAnnotationsEnvsubst", "labelWithoutSelector", "labelIncludeTemplates"}
	var empty []string
	for _, tool := range []string{"helm", "kustomize", "directory"} {
		says := false
		for key, v := range from.Find(tool).Fields() {
			if !slices.Contains(modifiers, key) && !isZero(key, v) {
				says = true
			}
		}
		if from.Find(tool).Present() && !says {
			empty = append(empty, tool)
		}
	}
	if len(empty) == 0 {
		return from
	}
	root := from.Node()
	for _, tool := range empty {
		manifest.Set(root, []string{tool}, nil)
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
		case kustomize.IsFile(e.Name()):
			tool = "kustomize"
		case strings.HasSuffix(e.Name(), discover.ChartFile):
			tool = "helm"
		}
	}
	return tool
}

// overridden merges the override files of a folder into a source.
func overridden(r *render.Recipe, s *render.Source, dir string, from model.Value) model.Value {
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
		original, _ := manifest.JSON(from) // merging fails without it
		patch, _ := manifest.JSON(f.Document())
		merged, err := jsonpatch.MergePatch(original, patch)
		if err != nil || f.Err != nil {
			r.AddGap(render.BrokenGap(cmp.Or(f.Err, manifest.Errorf(model.Position{File: s.Show(name), Line: 1}, "not a map of source options"))))
			continue
		}
		from = r.Graph.Parse(name, merged, 0).Document()
	}
	return from
}

// planPlugin records what a config management plugin is likely to read. Those files are
// not claimed, so that plain manifests among them still get verdicts.
func planPlugin(r *render.Recipe, s *render.Source, dir string) {
	r.Consult(s, lists.Filter(s.Tree.Files(dir), render.Configures)...)
	r.Consult(s, kustomize.Load(s.Tree, r.Graph.Store(), dir, model.Value{}).Inputs...)
	manifest.Leaves(r.Definition().Find("spec"), func(v model.Value) {
		for word := range strings.FieldsSeq(v.Text()) {
			r.Consult(s, lists.Filter([]string{path.Join(dir, word), s.Path(word)}, s.Tree.IsFile)...)
		}
	})
	if s.Label == "" {
		inputs := lists.Set(r.Inputs())
		r.Own(dir, lists.Filter(render.Reached(r.Graph, inputs), func(name string) bool {
			_, isInput := slices.BinarySearch(inputs, name)
			return !isInput
		}), nil)
	}
	r.AddGap(render.Gap{Reason: "it uses a config management plugin", How: render.RenderIt, MayBeUnrelated: true})
}
