package chart

import (
	"path"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// declaredDependencies are the remote charts that a chart in git asks for. A version range may select
// another archive although no file changes, so cached output is valid only for the same downloads.
// This list gives their digest without loading the chart.
type declaredDependencies struct {
	list []dependency
	// hasUndeclared is set once loading the chart has requested a dependency that is not in list.
	hasUndeclared atomic.Bool
}

type dependency struct{ repository, name, version string }

// dependenciesOf reads the remote dependencies of a chart without a charts folder, from Chart.lock if
// it exists.
func dependenciesOf(g *render.Graph, t *revision.Tree, dir string) *declaredDependencies {
	declared := new(declaredDependencies)
	if t.IsDir(path.Join(dir, "charts")) {
		return declared
	}
	file := path.Join(dir, "Chart.lock")
	if !t.IsFile(file) {
		file = path.Join(dir, discover.ChartFile)
	}
	text, _ := t.ReadFile(file) // an unreadable file declares nothing
	for _, v := range g.Parse(discover.ChartFile, text, 0).Document().Find("dependencies").Items() {
		d := dependency{repository: v.Find("repository").Text(), name: v.Find("name").Text(), version: v.Find("version").Text()}
		if d.repository != "" && !strings.HasPrefix(d.repository, "file://") {
			declared.list = append(declared.list, d)
		}
	}
	return declared
}

func (declared *declaredDependencies) noteRequested(d helm.Dependency) {
	if !slices.Contains(declared.list, dependency{repository: d.Repository, name: d.Name, version: d.Version}) {
		declared.hasUndeclared.Store(true)
	}
}

// digest hashes the archives. ok is false if one is unavailable, or if the list has proved incomplete.
func (declared *declaredDependencies) digest(g *render.Graph) (digest string, ok bool) {
	for _, d := range declared.list {
		archive, err := download(g.Context(), g, "", d.repository, d.name, d.version)
		if err != nil {
			return "", false
		}
		digest = manifest.Hash(digest, string(archive))
	}
	return digest, !declared.hasUndeclared.Load()
}
