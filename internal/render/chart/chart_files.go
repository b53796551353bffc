package chart

import (
	"path"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// chartFiles are the files of a chart in git. They include the targets of its symbolic links, and its
// local dependencies. With this Chart.yaml, an edit in ../common is an edit of the chart:
//
//	dependencies: [{name: common, version: 1.0.0, repository: "file://../common"}]
type chartFiles struct {
	// all has every file in the order of discovery, on which stored approvals depend.
	all []string
	// readsOutsideFolder is true if a link or a local dependency may lead out of the chart's folder.
	readsOutsideFolder bool
	dependencies       dependencyState
	// dependencyURLs are the repositories that the chart and its subcharts name.
	dependencyURLs []string
}

// dependencyState says whether the dependencies of a chart are in git. A higher value means that less is.
type dependencyState int

const (
	allInGit dependencyState = iota
	// partlyVendored means that the folder charts exists, but lacks a dependency.
	partlyVendored
	// notVendored means that a chart with a remote dependency has no folder charts.
	notVendored
)

// listChartFiles finds the files of the chart in dir without loading it.
func listChartFiles(g *render.Graph, t *revision.Tree, dir string) chartFiles {
	var files chartFiles
	seen := map[string]bool{}
	for queue := t.Files(dir); len(queue) > 0; queue = queue[1:] {
		name := queue[0]
		if seen[name] {
			continue
		}
		seen[name] = true
		files.all = append(files.all, name)

		var linked []string
		if target, _ := t.Resolve(name); target != name && target != "" { // a broken link has no target
			linked = append(linked, target)
		}
		for _, dependency := range dependenciesDeclaredIn(g, t, name) {
			url := dependency.Find("repository").Text()
			files.dependencyURLs = append(files.dependencyURLs, url)
			if relative, isLocal := strings.CutPrefix(url, "file://"); isLocal {
				linked = append(linked, path.Join(path.Dir(name), relative))
			} else if url != "" {
				files.dependencies = max(files.dependencies, stateOfRemoteDependency(g, t, dir, name, dependency))
			}
		}

		queue = append(queue, lists.FlatMap(linked, t.Files)...)
		if len(linked) > 0 || !revision.Within(name, dir) {
			files.readsOutsideFolder = true
		}
	}
	return files
}

// dependenciesDeclaredIn returns nothing unless the file is a Chart.yaml or a requirements.yaml.
func dependenciesDeclaredIn(g *render.Graph, t *revision.Tree, name string) []model.Value {
	isMetadata := path.Base(name) == discover.ChartFile || path.Base(name) == "requirements.yaml"
	if !isMetadata || !render.MayAffectOutput(name) {
		return nil
	}
	return g.Store().File(t, name).Document().Find("dependencies").Items()
}

// stateOfRemoteDependency classifies an entry of declaringFile, which belongs to the chart in dir or to
// one of its subcharts.
func stateOfRemoteDependency(g *render.Graph, t *revision.Tree, dir, declaringFile string, dependency model.Value) dependencyState {
	declaringChart := path.Dir(declaringFile)
	switch {
	case !t.IsDir(path.Join(declaringChart, "charts")):
		return notVendored
	case declaringChart == dir && !isVendored(g, t, dir, dependency): // Helm downloads none for a subchart
		return partlyVendored
	}
	return allInGit
}

// inputs are the files that may affect the output, which leaves out documentation and dotfiles.
func (files chartFiles) inputs() []string { return lists.Filter(files.all, render.MayAffectOutput) }

// digest covers the inputs, and stays the same if the chart moves. Approvals store it. It leaves out
// additional values files, which are recorded by the units that use them.
func (files chartFiles) digest(g *render.Graph, t *revision.Tree, dir string) string {
	var parts []string
	for _, name := range files.inputs() {
		if !isValuesFile(dir, name) && !g.IsApproval(t, name) {
			parts = append(parts, strings.TrimPrefix(name, dir+"/"), contentID(g, t, name))
		}
	}
	return manifest.Hash(parts...)
}

// exactDigest covers the path and the text of every file.
func (files chartFiles) exactDigest(t *revision.Tree) string {
	var parts []string
	for _, name := range files.all {
		target, _ := t.Resolve(name) // a broken link has no target
		parts = append(parts, name, target, t.ID(name))
	}
	return manifest.Hash(parts...)
}

// isVendored reports whether the folder of a chart holds one of its dependencies.
func isVendored(g *render.Graph, t *revision.Tree, dir string, dependency model.Value) bool {
	name := dependency.Find("name").Text()
	if t.IsFile(path.Join(dir, "charts", name+"-"+dependency.Find("version").Text()+".tgz")) {
		return true
	}
	return g.Store().File(t, path.Join(dir, "charts", name, discover.ChartFile)).Document().Find("name").Text() == name
}
