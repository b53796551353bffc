package chart

import (
	"context"
	"errors"
	"fmt"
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
// from rendering. So --unrelated excuses it only if it names every missing one, and the rest makes no machines.
func (c *Chart) loadFolder(g *render.Graph, load chartLoader, t *revision.Tree, dir string, declared *declaredDependencies) (*helm.Chart, error) {
	got := &resolver{g: g, declared: declared, archives: map[string][]byte{}, unexcused: map[string]error{}}
	loaded, err := load(g.Context(), t, dir, got.resolve)
	first, isMissing := errors.AsType[*render.RemoteError](err)
	if !isMissing {
		return loaded, err
	}

	if g.IsUnrelated(first.Name) && len(got.unexcused) > 0 {
		err = got.unexcused[slices.Min(slices.Collect(maps.Keys(got.unexcused)))]
	}
	if c.ownKeys() != nil || got.makesMachines() {
		return nil, fmt.Errorf("%w; %w", err, render.ErrNeededForMachines)
	}
	return nil, err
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

func (r *resolver) resolve(_ context.Context, d helm.Dependency) ([]byte, error) {
	r.declared.note(d)
	archive, err := download(r.g, "its chart depends on the remote chart "+d.Name, d.Repository, d.Name, d.Version)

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

// makesMachines reports whether a dependency that is at hand may do so.
func (r *resolver) makesMachines() bool {
	for _, archive := range r.archives {
		loaded, err := helm.LoadArchive(archive)
		if err != nil || len(textsBehindPools(loaded.Templates())) > 0 {
			return true
		}
	}
	return false
}
