package argocd

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/appset"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// noClusterFile stands for a cluster without a values file of its own. No file has this name.
const noClusterFile = "/"

// sourcesOfCandidates returns a function that describes candidates for a comparison of two revisions.
func (set *applicationSet) sourcesOfCandidates(candidates ...candidate) func() []render.PossibleSource {
	return sync.OnceValue(func() []render.PossibleSource {
		patched := lists.Map(candidates, set.withPatchedDestination)
		return lists.Map(lists.FlatMap(patched, set.forEachClusterFile), candidate.possibleSource)
	})
}

// forEachClusterFile plans a chart again with each file that values/{{name}}.yaml may name. The candidate itself
// merges them all, so that the last file hides what the others set.
func (set *applicationSet) forEachClusterFile(merged candidate) []candidate {
	files := lists.SortedUnique(slices.Concat(merged.build.clusterFiles...))
	if len(files) == 0 {
		return []candidate{merged}
	}
	if manifest.IsTrue(merged.source.Find("helm", "ignoreMissingValueFiles")) {
		files = append(files, noClusterFile)
	}
	return lists.Map(files, func(file string) candidate { return set.planAgain(merged, merged.build.Definition(), file) })
}

var destinationKey = regexp.MustCompile(`\b(server|name|namespace)["']?\s*:`)

// withPatchedDestination puts a placeholder into each field of the destination that a templatePatch may compute.
// The candidate itself keeps the template's destination, because stored approvals have it in their digests.
func (set *applicationSet) withPatchedDestination(c candidate) candidate {
	patch := c.setSpec.Find("templatePatch").Text()
	_, fields, found := strings.Cut(patch, "destination")
	if !found || !strings.Contains(patch, "{{") {
		return c
	}
	app := *c.build.Definition().Object
	copied := app.Node()
	for _, key := range destinationKey.FindAllStringSubmatch(fields, -1) {
		manifest.SetAt(copied, []string{"spec", "destination", key[1]}, manifest.StringNode(appset.UnknownText))
	}
	app.Value = model.NewValue(copied)
	return set.planAgain(c, &render.Object{Object: &app}, "")
}

func (set *applicationSet) planAgain(c candidate, app *render.Object, clusterFile string) candidate {
	c.build = &sourceBuild{Recipe: set.Scratch(app), revision: someRevision, clusters: set.clusters, clusterFile: clusterFile}
	c.build.RecordInput(c.application)
	c.build.RecordField(app.Find("spec", "destination"))
	c.build.RecordField(c.source)
	c.build.planSource(c.source)
	c.job = c.build.Seal()
	return c
}

func (c candidate) possibleSource() render.PossibleSource {
	app, template := c.build.Definition(), c.setSpec.Find("template")
	// Parameters often have the version of a chart, whose upgrade deletes no Application.
	isParameter := func(field string, v model.Value) bool {
		return field == "template" || field == "elements" || field == "values" && v.IsMap()
	}
	clusterFolder := ""
	if slices.ContainsFunc(sourcesOf(app.Find("spec")), func(s model.Value) bool { return appset.IsOpaque(s.Find("path").Text()) }) {
		clusterFolder = c.folder
	}
	// The template counts too, because two parameters can have the same placeholder.
	defaultKey := manifest.Hash(c.setSpec.Find("generators").Canonical(isParameter), c.selectors, clusterFolder,
		app.Name, template.Find("metadata", "name").Text(),
		render.DestinationOf(app.Object), manifest.Canonical(template.Find("spec", "destination"), "namespace"))
	key := defaultKey
	if c.build.clusterFile != noClusterFile {
		key += c.build.clusterFile
	}

	showsInOutput := func(field string, _ model.Value) bool {
		return slices.Contains([]string{"helm", "targetRevision", "syncPolicy", "strategy"}, field)
	}
	selection := manifest.Hash(c.setSpec.Canonical(showsInOutput), c.generatorResult)
	digests := c.job.Digests()
	return render.PossibleSource{
		Application: app, Key: key, DefaultKey: defaultKey, Selection: selection, Render: sync.OnceValue(c.sourceOutput),
		Digest: manifest.Hash(key, selection, c.application, manifest.Canonical(template), digests.Change, digests.PossibleInputs),
	}
}

func (c candidate) sourceOutput() render.SourceOutput {
	rendered, app := c.job.Render(), c.build.Definition()
	destination := app.Find("spec", "destination", "namespace").Text()
	isPlainFolder := c.buildsExactly(candidateOutput{gaps: rendered.Gaps})
	isAlsoRenderedAlone := isPlainFolder && !c.source.Find("kustomize").Exists() && c.build.Graph.Tree.IsDir(path.Clean(c.folder))
	hasUnknownValues := c.build.hasHiddenValues || len(c.build.clusterFiles) > 1

	out := render.SourceOutput{
		IsBuilt: !slices.ContainsFunc(rendered.Gaps, func(gap render.Gap) bool { return gap.StopsBuild() || gap.Cause.Fails() }),
		IsExact: isPlainFolder || len(rendered.Gaps) == 0 && !c.hasUnknownOption && !hasUnknownValues && !c.chartOutputMayVary(),
	}
	out.IsExact = out.IsExact && !c.mayDifferByCluster()
	addHome := func(name string, isAssumed bool) {
		out.Homes = append(out.Homes, render.NamespacePattern{Name: appset.NameGlob(name), Server: appset.NameGlob(render.DestinationOf(app.Object)), IsAssumed: isAssumed})
	}
	for _, o := range syncedObjects(slices.Clone(rendered.Objects)) {
		own := o.Find("metadata", "namespace").Text()
		object := render.SourceObject{Object: o, NameGlob: appset.NameGlob(o.Link().Name), NamespaceGlob: appset.NameGlob(cmp.Or(own, destination))}
		if destination == "" && !isPlainFolder && manifest.IsNamespace(o.GroupKind()) && o.Name == "default" {
			object.NameGlob = "*" // That is our .Release.Namespace, whereas the real one depends on where Argo CD runs.
		}
		out.Objects = append(out.Objects, object)

		isOfMachines := kinds.ShapesMachines(o.Object, nil) || kinds.IsHost(o.GroupKind())
		getsOwnVerdict := isAlsoRenderedAlone && own != ""
		if (isOfMachines || objectMayMakeMachines(o)) && !getsOwnVerdict {
			addHome(object.NamespaceGlob, !isOfMachines)
		}
		if kinds.OwnsMachines(o.GroupKind()) && hasUnknownValues && own != "" && own != destination && !appset.IsOpaque(own) {
			addHome("*", false) // Other values may choose another namespace.
		}
	}
	if len(rendered.Gaps) > 0 || !isPlainFolder && len(out.Homes) == 0 {
		addHome(destination, true)
	}
	return out
}

// mayDifferByCluster reports whether an Application can have sync options or a source that the template does not show.
func (c candidate) mayDifferByCluster() bool {
	syncOptions := c.build.Definition().Find("spec", "syncPolicy", "syncOptions")
	return appset.IsOpaque(manifest.Canonical(syncOptions)) || c.setSpec.Find("ignoreApplicationDifferences").Mentions("source")
}

var (
	// printsRelease matches {{ .Release.Name }} and {{ $.Release.Namespace | quote }}.
	printsRelease = regexp.MustCompile(`\{\{-? *\$?\.Release\.\w+ *(\| *quote *)?-?\}\}`)
	readsCluster  = regexp.MustCompile(`[."](Release|Capabilities)\b`)
	// readsClockOrChance matches a call such as {{ if lt (now | date "2006") "2030" }}, whose result differs by sync.
	readsClockOrChance = regexp.MustCompile(`\{\{(?:[^}]*[\s(|])?(now|ago|rand[A-Z]\w*|uuidv4|shuffle)\b`)
	// buildVariable matches $ARGOCD_APP_NAME and ${KUBE_VERSION}, which .argocd-source.yaml can use too.
	buildVariable = regexp.MustCompile(`\$\{?(ARGOCD|KUBE)_`)
)

// chartOutputMayVary reports whether a chart without unknown values can still differ by cluster or by sync, as
// with {{ if hasPrefix "hub" .Release.Name }}. A template can also test what a named template or a value prints.
func (c candidate) chartOutputMayVary() bool {
	loaded, err := c.helmChart().Load()
	if err != nil || buildVariable.MatchString(c.build.helmOptions) {
		return true
	}
	texts := append(slices.Clone(c.build.valuesFiles), c.build.helmOptions)
	for _, data := range loaded.Data() {
		texts = append(texts, string(data))
	}
	for _, text := range loaded.Templates() {
		if !strings.Contains(text, "define ") {
			text = printsRelease.ReplaceAllString(text, "")
		}
		texts = append(texts, text)
	}
	return slices.ContainsFunc(texts, readsCluster.MatchString) || slices.ContainsFunc(texts, readsClockOrChance.MatchString)
}
