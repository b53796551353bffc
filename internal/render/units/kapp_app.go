package units

import (
	"fmt"
	"path"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/carvel"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// kappSchedulingFields say when and with which rights kapp-controller applies, and not what.
var kappSchedulingFields = []string{"syncPeriod", "paused", "canceled", "serviceAccountName", "noopDelete"}

// planKappApp plans an App of Carvel's kapp-controller, which fetches files and runs them through tools
// such as ytt. That is not done here. The fetched files in this repository are checked by themselves, so
// only the effect of the App and of its values is unknown. If the App deploys pools, an edit of those
// needs a review.
func planKappApp(r *render.Recipe) {
	g, def := r.Graph, r.Definition()
	spec := def.Find("spec")
	r.Immediate = true // There is no rendering to put off.

	// An edit of any field except the scheduling fields counts as a change of the App.
	r.RecordField(spec, kappSchedulingFields...)
	if g.Live == nil { // The check does not run in a cluster.
		lookUpAppInputs(r, spec)
	}

	// The pools may be in the fetched files, or inline in a ConfigMap or Secret.
	content := carvel.Fetches(g, def.Object)
	if content != carvel.Pools && readsEmbeddedPools(r) {
		content = carvel.Pools
	}

	var gap render.Gap
	switch {
	case content == carvel.Pools:
		valuesFiles := valuesFilesOfApp(g, def.Object)
		r.OwnForPart(valuesFiles) // an edit of these files counts as a change of the gap
		gap = render.ReviewGap("the manifests that the App deploys contain pools, and the plugin does not run kapp-controller to see how they change")
		gap.MayRead = render.GapInputs{Files: valuesFiles, FilesAlwaysCount: len(valuesFiles) > 0}
	case content == carvel.Unavailable && !isForWorkloadCluster(spec):
		gap = asToolNotRun(render.UnsupportedGap("the plugin does not run kapp-controller, so it is unknown whether the App deploys pools"))
	default:
		gap = render.ReviewGap("kapp-controller is not run")
		gap.Extent = render.OnlyListed // with an empty list: it cannot affect machines
	}
	r.RecordInCacheKey(fmt.Sprint(content))
	r.AddGap(gap)
}

// lookUpAppInputs records the ConfigMaps and Secrets with an App's values or files, but not with
// credentials.
func lookUpAppInputs(r *render.Recipe, spec model.Value) {
	namespace := r.Definition().Namespace
	for _, source := range spec.Find("fetch").Items() {
		lookUpNames(namespace, source.Find("inline", "pathsFrom"), r.LookUp)
	}
	for _, step := range spec.Find("template").Items() {
		for _, tool := range step.Fields() {
			lookUpNames(namespace, tool.Find("inline", "pathsFrom"), r.LookUp)
			lookUpNames(namespace, tool.Find("valuesFrom"), r.LookUpValues)
		}
	}
}

// readsEmbeddedPools reports whether a ConfigMap or Secret that a unit has looked up holds a pool.
func readsEmbeddedPools(r *render.Recipe) bool {
	for _, objects := range r.Lookups() {
		for _, o := range objects {
			if kinds.EmbedsMachineManifest(o.Object) || r.Graph.Kinds.EmbedsOther(o.Object) {
				return true
			}
		}
	}
	return false
}

// valuesFilesOfApp lists the fetched files that an App names as values.
func valuesFilesOfApp(g *render.Graph, app *model.Object) []string {
	var names []string
	for _, step := range app.Find("spec", "template").Items() {
		for _, tool := range step.Fields() {
			names = append(names, lists.Map(tool.Find("valuesFrom").Items(), func(from model.Value) string { return from.Find("path").Text() })...)
		}
	}

	// A name is relative to a fetched folder. FoldersOf resolves it, unless that is in another repository.
	var files []string
	for _, source := range app.Find("spec", "fetch").Items() {
		git := source.Find("git")
		for _, name := range names {
			if name != "" && git.Exists() {
				files = append(files, g.FoldersOf(app, git.Find("url").Text(), path.Join(git.Find("subPath").Text(), name))...)
			}
		}
	}
	return lists.SortedUnique(lists.FlatMap(files, g.Tree.Files))
}

// planPackageInstall plans a PackageInstall of kapp-controller, whose package is never in git.
func planPackageInstall(r *render.Recipe) {
	def := r.Definition()
	spec := def.Find("spec")
	r.Immediate = true
	if isForWorkloadCluster(spec) {
		return
	}
	r.RecordField(spec, kappSchedulingFields...)
	if r.Graph.Live == nil { // The check does not run in a cluster.
		lookUpNames(def.Namespace, spec.Find("values"), r.LookUp)
	}
	gap := asToolNotRun(render.UnsupportedGap("the plugin does not run kapp-controller, so it is unknown whether the package has pools"))
	gap.Name = spec.Find("packageRef", "refName").Text() // --unrelated matches this name.
	r.AddGap(gap)
}

func isForWorkloadCluster(spec model.Value) bool {
	return spec.Find("cluster", "kubeconfigSecretRef").Exists()
}
