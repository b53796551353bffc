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

// loadFolder loads a chart with its remote dependencies. It fails if any cannot be downloaded.
//
// The flag --unrelated NAME declares that a chart has no machines, and so excuses an error that names it.
// That must not hide the failure of a second dependency, so such a failure is returned instead.
func loadFolder(g *render.Graph, load chartLoader, t *revision.Tree, dir string, declared *declaredDependencies) (*helm.Chart, error) {
	downloader := newResolver(g, declared)
	loaded, err := load(g.Context(), t, dir, downloader.resolve)

	first, isMissing := errors.AsType[*render.RemoteError](err)
	if isMissing && g.IsUnrelated(first.Name) && len(downloader.relevantFailures) > 0 {
		firstByName := slices.Min(slices.Collect(maps.Keys(downloader.relevantFailures)))
		return nil, downloader.relevantFailures[firstByName]
	}
	return loaded, err
}

// dependenciesShowPools reports whether a remote dependency that can be downloaded has machine pools.
func dependenciesShowPools(ctx context.Context, g *render.Graph, t *revision.Tree, dir string) bool {
	downloader := newResolver(g, new(declaredDependencies))
	_, _ = helm.LoadLocked(ctx, t, dir, downloader.resolve) // it requests all, even if one is missing
	return slices.ContainsFunc(slices.Collect(maps.Values(downloader.archives)), archiveShowsPools)
}

// resolver downloads dependencies, and keeps the results by name and version.
type resolver struct {
	g        *render.Graph
	declared *declaredDependencies

	mu       sync.Mutex
	archives map[string][]byte
	// relevantFailures are the errors of the dependencies that --unrelated does not name.
	relevantFailures map[string]error
}

func newResolver(g *render.Graph, declared *declaredDependencies) *resolver {
	return &resolver{g: g, declared: declared, archives: map[string][]byte{}, relevantFailures: map[string]error{}}
}

func (r *resolver) resolve(ctx context.Context, d helm.Dependency) ([]byte, error) {
	r.declared.noteRequested(d)
	archive, err := download(ctx, r.g, "its chart depends on the remote chart "+d.Name, d.Repository, d.Name, d.Version)

	r.mu.Lock()
	defer r.mu.Unlock()
	key := d.Name + " " + d.Version
	switch {
	case err == nil:
		r.archives[key] = archive
	case !r.g.IsUnrelated(d.Name):
		r.relevantFailures[key] = err
	}
	return archive, err
}
