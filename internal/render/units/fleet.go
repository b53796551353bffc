package units

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// planFleetBundle plans the fleet.yaml of a Rancher Fleet bundle:
//
//	pools/fleet.yaml                        options, such as targetCustomizations
//	pools/workers.yaml                      checked by itself, as a plain manifest
//	pools/overlays/east/workers_patch.yaml  Fleet applies this for some clusters
//
// The options and overlays are not applied here. They become a gap, which needs a review if they change,
// unless the bundle has nothing that can affect machines.
func planFleetBundle(r *render.Recipe, file string) {
	g, dir := r.Graph, path.Dir(file)
	config := g.Store().File(g.Tree, file).Document()
	name := cmp.Or(config.Find("helm", "releaseName").Text(), config.Find("name").Text(), bundleName(g, dir))
	r.Bundles = []render.Bundle{{Folder: dir, Name: name}}
	if hasChart(g, file) {
		r.Identify(name) // so that renaming the bundle counts as a change
		planChartBundle(r, file)
		return
	}
	r.Immediate = true // run even if unchanged: the Fleet objects that the bundle reads (Gap.MayRead) may change
	r.Read(g.WorkTree(), file)
	ownOptionFiles(r, dir)

	gap := render.ReviewGap("the plugin does not apply the options and overlays of Rancher Fleet")
	gap.MayRead.FilesAlwaysCount = true // an edit of the option files changes the gap too
	exceptHarmless := []string{"diff", "labels", "dependsOn", "ignore", "rolloutStrategy"}
	gap.Digests.Inputs = manifest.Hash(manifest.Canonical(config, exceptHarmless...))

	// The options matter only if the bundle has machines, or objects that a pool may refer to.
	if content := contentOf(g, dir); content.machines {
		gap.Extent = render.OnlyFields // the options may alter any object, but add none
		gap.MayRead.Objects = clusterInputs([]string{manifest.Canonical(config)})
		r.AddGap(gap)
	} else if len(content.links) > 0 {
		gap.Extent, gap.Listed = render.OnlyListed, content.links // they can reach machines only through these
		r.AddGap(gap)
	}
}

func isFleetFile(name string) bool {
	return path.Base(name) == "fleet.yaml" || path.Base(name) == "fleet.yml"
}

// ownOptionFiles makes an edit of an overlay or a .fleetignore count as a change of the bundle's gap. So does
// an edit of a YAML file without Kubernetes objects, if nothing else reads it.
func ownOptionFiles(r *render.Recipe, dir string) {
	g := r.Graph
	optionFiles := ignoreFiles(g, dir)
	var otherYAML []string
	for _, name := range lists.Filter(g.Tree.Files(dir), render.MayAffectOutput) {
		switch {
		case revision.Within(name, path.Join(dir, "overlays")):
			optionFiles = append(optionFiles, name)
		case discover.IsManifest(name) && g.Store().File(g.Tree, name).Stats.Documents == 0:
			otherYAML = append(otherYAML, name)
		}
	}
	r.Own(dir, optionFiles, otherYAML)
}

func hasChart(g *render.Graph, file string) bool {
	config := g.Store().File(g.Tree, file).Document()
	return strings.Contains(manifest.Canonical(config), `"chart":`) || g.Tree.IsFile(path.Join(path.Dir(file), discover.ChartFile))
}

// bundleName returns the path from which Fleet names a bundle. When two plain folders are compared, each
// counts as the repository's root, so that before/pools and after/pools are both "pools".
func bundleName(g *render.Graph, dir string) string {
	if g.Other != nil { // The run compares two revisions.
		return dir
	}
	shortest := dir
	for _, root := range g.Roots {
		// Of nested roots, the innermost counts.
		belowRoot, isInRoot := strings.CutPrefix(dir+"/", root+"/")
		if isInRoot && len(belowRoot) <= len(shortest) {
			shortest = path.Clean(belowRoot)
		}
	}
	return shortest
}

// ignoreFiles lists the files that take others out of a bundle.
func ignoreFiles(g *render.Graph, dir string) []string {
	return lists.Filter(g.Tree.Files(dir), func(name string) bool { return path.Base(name) == ".fleetignore" })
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
			if g.Kinds.ReachesOtherManager(o) {
				content.links = append(content.links, render.OtherManagersLink)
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
