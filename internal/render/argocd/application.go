// Package argocd plans the units of Argo CD: Applications and ApplicationSets.
package argocd

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Application says how to plan an Argo CD Application.
var Application = render.Kind{Plan: planApplication, Paths: sourcePaths}

// planApplication fills in the recipe of an Application: it records the inputs, whose digests detect a
// change and identify an approval, and adds the steps that render each source as Argo CD would.
func planApplication(r *render.Recipe) {
	def := r.Definition()
	spec := def.Find("spec")
	namespace := spec.Find("destination", "namespace").Text()
	addSyncSettingsToApproval(r, spec)
	r.NoteUnmodeled(def, spec, applicationFields) // rendering ignores all other fields, so their edits are reported

	// Sources can read the commit from $ARGOCD_APP_REVISION. They get a made-up one, and the fields that
	// depend on it are marked.
	build := &sourceBuild{Recipe: r, revision: someRevision}
	build.planSources()
	build.markUnstableFields()

	// A search of the unrendered texts can show that this is only an add-on, which need not be rendered.
	r.Unrelated = sync.OnceValue(build.isUnrelated)
	r.SetKindSearch(build.namesKind)

	// The git file generator of an ApplicationSet has two glob modes, and the installed one is unknown.
	if requiredMode := def.Globbing; requiredMode != "" {
		r.RecordInput(requiredMode)
		r.HiddenInput("the ApplicationSet generates this Application only if Argo CD uses its "+requiredMode+" file globbing", requiredMode)
	}
	r.FillVariables()
	r.AddStep(func(out *render.Output) {
		out.DefaultNamespace(namespace)
		out.Objects = syncedObjects(out.Objects)
		for _, o := range out.Objects {
			if manifest.DefinesUnit(o.GroupKind()) { // A HelmRelease, for example, is rendered as Argo CD has applied it.
				o.Object = manifest.MergedAsKubectlDoes(o.Object)
			}
		}
	})
}

// syncedObjects drops the hooks that no sync runs. As in Argo CD, the last of several objects with one
// name wins.
func syncedObjects(objects []*render.Object) []*render.Object {
	last := map[model.Reference]*render.Object{}
	for _, o := range objects {
		last[o.Reference()] = o
	}
	return slices.DeleteFunc(objects, func(o *render.Object) bool {
		return last[o.Reference()] != o || SyncRoleOf(o.Object) == SyncIgnores
	})
}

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

// isUnrelated reports whether the Application certainly has nothing machine-related: each source is a
// chart or only provides values, all values can be read, and no text names a machine kind.
func (r *sourceBuild) isUnrelated() bool {
	spec := r.Definition().Find("spec")
	hasUnknownValues := r.hasHiddenValues || r.valuesReadFiles() || len(r.Graph.Variables) > 0
	if hasUnknownValues || r.localFilesMayDefineMachines() || !r.hasOnlyChartSources(spec) {
		return false
	}
	if slices.ContainsFunc(r.charts, func(c *chart.Chart) bool { return !c.IsUnrelated() }) {
		return false
	}
	texts := append(slices.Clone(r.valuesFiles), r.helmOptions)
	return !slices.ContainsFunc(texts, chart.NamesMachines) && !chart.SpecNamesMachines(spec)
}

// localFilesMayDefineMachines reports whether the sources mention pools, Flux objects or the like.
// r.Content is a bit set of the categories of objects that they mention.
func (r *sourceBuild) localFilesMayDefineMachines() bool {
	return !r.Remote && r.Content&^manifest.ConfigMapsAndSecrets != 0
}

func (r *sourceBuild) hasOnlyChartSources(spec model.Value) bool {
	renderedSources := slices.DeleteFunc(slices.Clone(sourcesOf(spec)), providesOnlyValues)
	return len(r.charts) == len(renderedSources)
}

// providesOnlyValues is true for a source that exists only so that others can name its files as $ref/FILE.
func providesOnlyValues(source model.Value) bool {
	return source.Find("ref").Exists() && source.Find("path").Text() == "" && source.Find("chart").Text() == ""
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
