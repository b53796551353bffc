package argocd

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/appset"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// possibleSource is a folder or chart that an Application may apply, if its ApplicationSet generates it from data
// that is not in the repository. For example:
//
//	generators: [{clusters: {}}]
//	template: {spec: {source: {path: "clusters/{{name}}"}}}
//
// Only Argo CD knows the names of the clusters. So the template is expanded with a placeholder for the
// name, which package appset calls an opaque value. Each folder that the path can then match, such as
// clusters/east and clusters/west, is a possible source.
type possibleSource struct {
	// build has the chart and values of the source, and job renders it.
	build  *sourceBuild
	job    *render.Job
	source model.Value
	// generatorResult tells the Applications of one set apart, whose names may have the same placeholders.
	generatorResult string
	// selectors choose the clusters that get the Application.
	selectors string
	// folder is the path of the source. It is "" for a published chart.
	folder string
	// application is the text of the expanded Application and of its generator's parameters.
	application string
	// setSpec is the spec of the ApplicationSet, before its template is expanded.
	setSpec model.Value
	// hasUnknownOption is true if a placeholder or a build variable remains in the source, for example
	// in a Helm parameter.
	hasUnknownOption bool
}

// maxPossibleSources limits the sources that are tried for one ApplicationSet.
const maxPossibleSources = 2000

// planPossibleSources plans every source that the ungenerated Applications may have. ok is false if those
// cannot be listed.
func (set *applicationSet) planPossibleSources() (found []possibleSource, ok bool) {
	applications, err := set.generateWithPlaceholders()
	if err != nil {
		return nil, false
	}

	timesGenerated := map[string]int{}
	for _, a := range applications {
		timesGenerated[a.Parameters]++
		const noLineNumbers = 0 // the generated text is in no file
		objects := set.Graph.Parse("application.json", a.JSON, noLineNumbers).Objects
		if len(objects) != 1 {
			return nil, false
		}
		app := &render.Object{Object: objects[0]}
		app.Origin.File, app.Namespace = set.Definition().Origin.File, set.Definition().Namespace

		for _, templated := range sourcesOf(app.Find("spec")) {
			sources, ok := set.sourcesForEachFolder(app, templated)
			if !ok || len(found)+len(sources) > maxPossibleSources {
				return nil, false
			}
			for _, source := range sources {
				p := set.planPossibleSource(app, source, string(a.JSON)+a.Parameters)
				p.generatorResult = fmt.Sprint(a.Parameters, timesGenerated[a.Parameters])
				p.selectors = a.Selectors
				found = append(found, p)
			}
		}
	}
	return found, true
}

// generateWithPlaceholders expands the set, in both of Argo CD's glob modes if the mode is not known.
//
// Like the functions below, it reads files through a scratch recipe: a trial that is not itself reported.
// RecordInputsOf then makes the set count as changed when one of those files does.
func (set *applicationSet) generateWithPlaceholders() ([]appset.Application, error) {
	scratch := set.Scratch(set.Definition())
	applications, err := appset.GenerateOpaque(set.json, set.env(scratch, defaultGlobbing))
	if set.globbingUnknown {
		newer, _ := appset.GenerateOpaque(set.json, set.env(scratch, newerGlobbing)) // if that mode fails, Argo CD updates no Application
		applications = append(applications, newer...)
	}
	set.RecordInputsOf(scratch)
	return applications, err
}

// planPossibleSource plans one possible source of app, and makes the set depend on what that source reads.
func (set *applicationSet) planPossibleSource(app *render.Object, source model.Value, application string) possibleSource {
	build := &sourceBuild{Recipe: set.Scratch(app), revision: someRevision, clusters: set.clusters}
	addApplicationIdentityToApproval(build.Recipe)
	build.RecordField(source)
	build.planSource(source)
	set.RecordInputsOf(build.Recipe)

	job := build.Seal() // This ends the planning, so it must follow RecordInputsOf.

	text := manifest.Canonical(source)
	return possibleSource{
		build:            build,
		job:              job,
		folder:           source.Find("path").Text(),
		source:           source,
		application:      application,
		setSpec:          set.Definition().Find("spec"),
		hasUnknownOption: appset.IsOpaque(text) || strings.Contains(text, "ARGOCD_APP_"),
	}
}

// sourcesForEachFolder returns a copy of a source for each folder that its path can match. ok is false if
// unknown data decides in another way which files are read.
func (set *applicationSet) sourcesForEachFolder(app *render.Object, source model.Value) (sources []model.Value, ok bool) {
	if !source.IsMap() || hasPlaceholderInLocation(source) {
		return nil, false
	}
	sourcePath := source.Find("path").Text()
	if providesOnlyValues(source) || source.Find("chart").Text() != "" {
		return []model.Value{source}, true
	}

	fixedFolder := sourcePath
	if appset.IsOpaque(sourcePath) {
		fixedFolder = appset.FixedFolder(sourcePath) // "clusters" for clusters/{{name}}
	}
	scratch := set.Scratch(app)
	s, err := scratch.Open(gitSourceOf(source), fixedFolder)
	set.RecordInputsOf(scratch)
	if err != nil {
		if fixedFolder == "." {
			return []model.Value{source}, false // It may be any folder of this repository.
		}
		return []model.Value{source}, true // The folder does not exist here, so the source is another repository.
	}

	for _, dir := range set.possibleFolders(s, sourcePath) {
		if slices.ContainsFunc(s.Tree.Files(dir), isOverrideForOneApplication) {
			return nil, false
		}
		pathInRepository := strings.TrimPrefix(dir+"/", s.Root+"/")
		copied := source.Node()
		manifest.SetAt(copied, []string{"path"}, manifest.StringNode(pathInRepository))
		sources = append(sources, model.NewValue(copied))
	}
	return sources, true
}

// hasPlaceholderInLocation reports whether a field that selects files, other than path, is unknown.
func hasPlaceholderInLocation(source model.Value) bool {
	fields := []model.Value{
		source.Find("repoURL"), source.Find("targetRevision"), source.Find("chart"),
		source.Find("plugin"), source.Find("directory"), source.Find("kustomize", "components"),
	}
	return slices.ContainsFunc(fields, func(field model.Value) bool { return appset.IsOpaque(manifest.Canonical(field)) })
}

// isOverrideForOneApplication reports whether Argo CD selects a file by the name of the Application.
func isOverrideForOneApplication(file string) bool {
	return strings.HasPrefix(path.Base(file), ".argocd-source-")
}

// possibleFolders lists the folders of a source that a path with placeholders can match.
func (set *applicationSet) possibleFolders(s *render.Source, name string) []string {
	pattern := s.Path(name)
	folders := lists.Filter([]string{pattern}, s.Tree.Exists)
	if appset.IsOpaque(pattern) {
		for _, file := range s.Tree.Files(appset.FixedFolder(pattern)) {
			folders = slices.AppendSeq(folders, revision.Ancestors(file))
		}
		folders = lists.Filter(lists.SortedUnique(folders), func(dir string) bool {
			return s.Tree.IsDir(dir) && appset.MayName(pattern, dir, set.clusters)
		})
	}
	return lists.Filter(folders, func(dir string) bool { return !inTemplates(s.Tree, dir) })
}

// inTemplates reports whether a folder holds templates of a chart, and so is no source.
func inTemplates(t *revision.Tree, dir string) bool {
	for above := range revision.Ancestors(dir) {
		if path.Base(above) == "templates" && t.IsFile(path.Join(path.Dir(above), discover.ChartFile)) {
			return true
		}
	}
	return false
}
