package units

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Rancher Fleet's delivery is not modeled. Whatever configures it becomes a gap (an unrendered part),
// which needs a review if it changes. A gap with the extent OnlyListed matters only if a pool refers to
// one of the objects in Listed. MayRead lists the objects whose change also affects the gap.

func isFleetFile(name string) bool {
	return path.Base(name) == "fleet.yaml" || path.Base(name) == "fleet.yml"
}

// planFleetBundle plans a Rancher Fleet bundle. Without a chart, its manifests are units of their
// own, and only its options and overlays are unknown.
func planFleetBundle(r *render.Recipe, file string) {
	g, dir := r.Graph, path.Dir(file)
	config := g.Store().File(g.Tree, file).Document()
	name := cmp.Or(config.Find("helm", "releaseName").Text(), config.Find("name").Text(), bundleName(g, dir))
	r.Bundles = []render.Bundle{{Folder: dir, Name: name}}
	if hasChart(g, file) {
		r.Identify(name)
		planChartBundle(r, file)
		return
	}
	r.Immediate = true // run even if unchanged: the Fleet objects that the bundle reads (Gap.MayRead) may change
	r.Read(g.WorkTree(), file)
	named, otherYAML := ignoreFiles(g, dir), []string{}
	for _, name := range lists.Filter(g.Tree.Files(dir), render.MayAffectOutput) {
		switch {
		case revision.Within(name, path.Join(dir, "overlays")):
			named = append(named, name)
		case discover.IsManifest(name) && g.Store().File(g.Tree, name).Stats.Documents == 0:
			otherYAML = append(otherYAML, name)
		}
	}
	r.Own(dir, named, otherYAML) // an edit of these files counts as a change of the gap
	gap := render.ReviewGap("the plugin does not apply the options and overlays of Rancher Fleet")
	gap.Extent = render.OnlyFields
	gap.MayRead.FilesAlwaysCount = true
	gap.Digests.Inputs = manifest.Hash(manifest.Canonical(config, "diff", "labels", "dependsOn", "ignore", "rolloutStrategy"))
	// The options matter only if the bundle has machines, or objects that a pool may refer to.
	if content := contentOf(g, dir); content.machines {
		gap.MayRead.Objects = clusterInputs([]string{manifest.Canonical(config)})
		r.AddGap(gap)
	} else if len(content.links) > 0 {
		gap.Extent, gap.Listed = render.OnlyListed, content.links
		r.AddGap(gap)
	}
}

func hasChart(g *render.Graph, file string) bool {
	config := g.Store().File(g.Tree, file).Document()
	return strings.Contains(manifest.Canonical(config), `"chart":`) || g.Tree.IsFile(path.Join(path.Dir(file), discover.ChartFile))
}

// bundleName returns the path from which Fleet names a bundle. When two plain folders are compared,
// each counts as the repository's root.
func bundleName(g *render.Graph, dir string) string {
	name := dir
	for _, root := range g.Roots {
		if rest, inside := strings.CutPrefix(dir+"/", root+"/"); inside && g.Other == nil && len(rest) <= len(name) {
			name = path.Clean(rest)
		}
	}
	return name
}

// ignoreFiles lists the files that take others out of a bundle.
func ignoreFiles(g *render.Graph, dir string) []string {
	return lists.Filter(g.Tree.Files(dir), func(name string) bool { return path.Base(name) == ".fleetignore" })
}

// ignoreFilesWithoutBundle lists the .fleetignore files outside any folder with a fleet.yaml. Fleet
// uses those too.
func ignoreFilesWithoutBundle(g *render.Graph, dir string) []string {
	bundles := lists.Map(lists.Filter(g.Tree.Files(dir), isFleetFile), path.Dir)
	return lists.Filter(ignoreFiles(g, dir), func(name string) bool { return !revision.WithinAny(name, bundles) })
}

// bundleContent is what the files below a folder deliver.
type bundleContent struct {
	// machines is true if that may be machine-related.
	machines bool
	// links are the objects that a pool or a unit may refer to.
	links []kinds.Link
}

func contentOf(g *render.Graph, dir string) bundleContent {
	var content bundleContent
	for _, name := range lists.Filter(g.Tree.Files(dir), render.MayAffectOutput) {
		file := g.Manifests(name)
		if file == nil {
			continue
		}
		if file.Content.Has(manifest.Clusters | manifest.Machines) {
			content.machines = true
		}
		for _, o := range file.Objects {
			if manifest.IsUnit(o) || kinds.MachineRelated(o) {
				content.machines = true
			}
			object := render.Object{Object: o}
			content.links = append(content.links, object.Link())
		}
	}
	return content
}

// readsCluster matches what takes values from a Fleet Cluster, or selects one.
var readsCluster = regexp.MustCompile(`\.Cluster(Values|Labels|Annotations)|fleet\.clusterLabels|cluster(Selector|Group)`)

// clusterInputs are the objects of Fleet that decide the values and targets of a bundle.
func clusterInputs(texts []string) []kinds.Link {
	if !slices.ContainsFunc(texts, readsCluster.MatchString) {
		return nil
	}
	return []kinds.Link{{Group: manifest.GitRepo.Group, Kind: "Cluster"}, {Group: manifest.GitRepo.Group, Kind: "ClusterGroup"}}
}

// gitRepoSchedulingFields say when and with which rights Fleet reads and applies, and not what.
var gitRepoSchedulingFields = []string{
	"pollingInterval", "disablePolling", "forceSyncGeneration", "webhookSecret", "clientSecretName", "helmSecretName", "helmSecretNameForPaths",
	"helmRepoURLRegex", "caBundle", "insecureSkipTLSVerify", "serviceAccount", "imageScanInterval", "imageScanCommit", "ociRegistrySecret",
}

// planGitRepo plans a GitRepo of Fleet. Each of its paths is a gap of its own, so that an add-on can
// come and go beside a cluster.
func planGitRepo(r *render.Recipe) {
	g, def := r.Graph, r.Definition()
	spec := def.Find("spec")
	r.Immediate = true
	r.RecordField(spec, gitRepoSchedulingFields...)
	settings := def.Public(spec, slices.Concat(gitRepoSchedulingFields, []string{"paths", "bundles"})...)
	entries := slices.Concat(spec.Find("paths").Items(), spec.Find("bundles").Items())
	if len(entries) == 0 {
		entries = []model.Value{{}}
	}
	for _, entry := range entries {
		name := cmp.Or(entry.Find("base").Text(), entry.Text(), ".")
		gap := render.ReviewGap("it is unknown how this change affects the Rancher Fleet bundles in " + name)
		gap.Name = name
		gap.Digests.Inputs = manifest.Hash(settings, manifest.Canonical(entry))
		// Search the folders that the path names for anything that can affect machines.
		folders := g.FoldersOf(spec.Find("repo").Text(), name)
		content := bundleContent{machines: len(folders) == 0} // another repository may hold anything
		for _, dir := range folders {
			r.Bundles = append(r.Bundles, render.Bundle{Folder: dir, Name: bundleName(g, dir)})
			inside := contentOf(g, dir)
			content.machines = content.machines || inside.machines || mayInstallMachines(g, dir)
			content.links = append(content.links, inside.links...)
			if options := entry.Find("options").Text(); options != "" {
				gap.MayRead.Files = append(gap.MayRead.Files, path.Join(dir, options))
			}
			gap.MayRead.Files = append(gap.MayRead.Files, ignoreFilesWithoutBundle(g, dir)...)
		}
		gap.MayRead.FilesAlwaysCount = len(gap.MayRead.Files) > 0
		if content.machines {
			gap.MayRead.Objects = clusterInputs([]string{settings})
		} else {
			gap.Extent, gap.Listed = render.OnlyListed, content.links
		}
		r.OwnForPart(gap.MayRead.Files)
		r.RecordInCacheKey(fmt.Sprint(gap.Extent, gap.Listed))
		r.AddGap(gap)
	}
}

// mayInstallMachines reports whether a bundle below a folder has a chart that is not known to be an add-on.
func mayInstallMachines(g *render.Graph, dir string) bool {
	for _, file := range lists.Filter(g.Tree.Files(dir), isFleetFile) {
		if !hasChart(g, file) {
			continue
		}
		trial := g.NewRecipe(discover.Candidate{Kind: discover.Fleet, File: file})
		planChartBundle(trial, file)
		for _, gap := range trial.RunSteps().Gaps {
			isClaimedUnrelated := g.IsUnrelated(gap.Name, path.Dir(file)) && !trial.FilesShowPools()
			if gap.Extent != render.OnlyListed && !isClaimedUnrelated {
				return true
			}
		}
	}
	return false
}
