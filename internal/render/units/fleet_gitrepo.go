package units

import (
	"cmp"
	"fmt"
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// planGitRepo plans a GitRepo of Rancher Fleet, which says which folders go to which clusters:
//
//	spec:
//	  paths: [clusters/east, addons/dns]
//	  targets: [...]
//
// Fleet's targeting is not evaluated, so the effect of an edit is unknown. Each path becomes a gap of its
// own: removing clusters/east needs a review, while addons/dns can come and go if it has no machines.
func planGitRepo(r *render.Recipe) {
	def := r.Definition()
	spec := def.Find("spec")
	r.Immediate = true // there is nothing slow to put off

	// An edit of any field but these counts as a change of the GitRepo.
	ignoredFields := gitRepoSchedulingFields
	r.RecordField(spec, ignoredFields...)

	notShared := slices.Concat(ignoredFields, []string{"paths", "bundles"})
	sharedSettings := def.Public(spec, notShared...) // the rest of spec as text, without secret variables
	entries := slices.Concat(spec.Find("paths").Items(), spec.Find("bundles").Items())
	if len(entries) == 0 {
		entries = []model.Value{{}} // Fleet then reads the root of the repository
	}
	for _, entry := range entries {
		planGitRepoPath(r, entry, sharedSettings)
	}
}

// gitRepoSchedulingFields say when and with which rights Fleet reads and applies, and not what.
var gitRepoSchedulingFields = []string{
	"pollingInterval", "disablePolling", "forceSyncGeneration", "webhookSecret", "clientSecretName", "helmSecretName", "helmSecretNameForPaths",
	"helmRepoURLRegex", "caBundle", "insecureSkipTLSVerify", "serviceAccount", "imageScanInterval", "imageScanCommit", "ociRegistrySecret",
}

// planGitRepoPath adds the gap for an entry of spec.paths or spec.bundles. sharedSettings is the text of
// the fields that apply to all entries.
func planGitRepoPath(r *render.Recipe, entry model.Value, sharedSettings string) {
	g := r.Graph
	name := cmp.Or(entry.Find("base").Text(), entry.Text(), ".") // a bundle is {base, options}, and a path is a string
	folders := g.FoldersOf(r.Definition().Object, r.Definition().Find("spec", "repo").Text(), name)

	var optionFiles []string
	for _, dir := range folders {
		r.Bundles = append(r.Bundles, render.Bundle{Folder: dir, Name: bundleName(g, dir)})
		if options := entry.Find("options").Text(); options != "" {
			optionFiles = append(optionFiles, path.Join(dir, options))
		}
		optionFiles = append(optionFiles, ignoreFilesWithoutBundle(g, dir)...)
	}

	gap := render.ReviewGap("it is unknown how this change affects the Rancher Fleet bundles in " + name)
	gap.Name = name
	gap.Digests.Inputs = manifest.Hash(sharedSettings, manifest.Canonical(entry))
	gap.MayRead = render.GapInputs{Files: optionFiles, FilesAlwaysCount: len(optionFiles) > 0}
	if content := contentWithCharts(g, folders); content.machines {
		// If the targets have selectors, an edit of a Fleet Cluster or ClusterGroup matters too.
		gap.MayRead.Objects = clusterInputs([]string{sharedSettings})
	} else { // it matters only if a pool refers to one of its objects
		gap.Bounds = render.Bounds{Extent: render.OnlyListed, Listed: content.links}
	}

	r.OwnForPart(optionFiles)                              // an edit of these files counts as a change of the gap
	r.RecordInCacheKey(fmt.Sprint(gap.Extent, gap.Listed)) // the folders' content may differ although the GitRepo is equal
	r.AddGap(gap)
}

// contentWithCharts searches the manifests and charts of some folders. If there are none, the path may be
// in another repository, which can hold anything.
func contentWithCharts(g *render.Graph, folders []string) bundleContent {
	content := bundleContent{machines: len(folders) == 0}
	for _, dir := range folders {
		inside := contentOf(g, dir)
		content.machines = content.machines || inside.machines || mayInstallMachines(g, dir)
		content.links = append(content.links, inside.links...)
	}
	return content
}

// mayInstallMachines reports whether a bundle below a folder has a chart that is not known to be an add-on.
func mayInstallMachines(g *render.Graph, dir string) bool {
	for _, file := range lists.Filter(g.Tree.Files(dir), isFleetFile) {
		if !hasChart(g, file) {
			continue
		}
		// Planning the bundle gives a gap whose extent says what its chart can produce.
		bundle := g.NewRecipe(discover.Candidate{Kind: discover.Fleet, File: file})
		planChartBundle(bundle, file)
		for _, gap := range bundle.RunSteps().Gaps {
			isAddOn := gap.Extent == render.OnlyListed
			isClaimedUnrelated := g.IsUnrelated(gap.Name, path.Dir(file)) && !bundle.FilesShowPools() // with --unrelated
			if !isAddOn && !isClaimedUnrelated {
				return true
			}
		}
	}
	return false
}

// ignoreFilesWithoutBundle lists the .fleetignore files outside any folder with a fleet.yaml. Fleet
// uses those too.
func ignoreFilesWithoutBundle(g *render.Graph, dir string) []string {
	bundles := lists.Map(lists.Filter(g.Tree.Files(dir), isFleetFile), path.Dir)
	return lists.Filter(ignoreFiles(g, dir), func(name string) bool { return !revision.WithinAny(name, bundles) })
}
