package chart

import (
	"context"
	"errors"
	"io/fs"
	"maps"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

type chartLoader func(context.Context, fs.FS, string, helm.Resolver) (*helm.Chart, error)

// loadFolder loads a chart with its remote dependencies. One that is missing keeps all of the chart
// from rendering, so the error is about one that --unrelated does not name, if there is any.
func loadFolder(g *render.Graph, load chartLoader, t *revision.Tree, dir string, declared *declaredDependencies) (*helm.Chart, error) {
	got := newResolver(g, declared)
	loaded, err := load(g.Context(), t, dir, got.resolve)

	first, isMissing := errors.AsType[*render.RemoteError](err)
	if isMissing && g.IsUnrelated(first.Name) && len(got.unexcused) > 0 {
		return nil, got.unexcused[slices.Min(slices.Collect(maps.Keys(got.unexcused)))]
	}
	return loaded, err
}

// dependenciesShowPools searches the remote dependencies that can be had.
func dependenciesShowPools(ctx context.Context, g *render.Graph, t *revision.Tree, dir string) bool {
	got := newResolver(g, new(declaredDependencies))
	_, _ = helm.LoadLocked(ctx, t, dir, got.resolve) // it asks for all, also if one is missing
	return slices.ContainsFunc(slices.Collect(maps.Values(got.archives)), archiveShowsPools)
}

// resolver downloads dependencies, and keeps the results by name and version.
type resolver struct {
	g        *render.Graph
	declared *declaredDependencies

	mu       sync.Mutex
	archives map[string][]byte
	// unexcused are the failures of those that --unrelated does not name.
	unexcused map[string]error
}

func newResolver(g *render.Graph, declared *declaredDependencies) *resolver {
	return &resolver{g: g, declared: declared, archives: map[string][]byte{}, unexcused: map[string]error{}}
}

func (r *resolver) resolve(ctx context.Context, d helm.Dependency) ([]byte, error) {
	r.declared.note(d)
	archive, err := download(ctx, r.g, "its chart depends on the remote chart "+d.Name, d.Repository, d.Name, d.Version)

	r.mu.Lock()
	defer r.mu.Unlock()
	key := d.Name + " " + d.Version
	switch {
	case err == nil:
		r.archives[key] = archive
	case !r.g.IsUnrelated(d.Name):
		r.unexcused[key] = err
	}
	return archive, err
}
