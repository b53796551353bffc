package chart

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
)

var _ render.PoolChart = (*Chart)(nil)

// HasPoolsOffline reports whether the parts of the chart that need no download have machine pools.
func (c *Chart) HasPoolsOffline() bool {
	if c.hasPoolsOffline != nil {
		return c.hasPoolsOffline()
	}
	found, _ := c.HasPoolsAsLoaded()
	return found
}

// HasPoolsAsLoaded reports whether the chart has machine pools, and whether all of it could be loaded.
func (c *Chart) HasPoolsAsLoaded() (found, isComplete bool) {
	loaded, err := c.Load()
	if err != nil {
		return c.hasPoolsInDependencies != nil && c.hasPoolsInDependencies(), false
	}
	return c.loadedPools.Get(loaded, func() bool { return templatesShowPools(loaded) }), true
}

func archiveShowsPools(archive []byte) bool {
	loaded, err := helm.LoadArchive(archive)
	if err != nil {
		return anyArchiveFileMatches(archive, mayGiveMachines)
	}
	return templatesShowPools(loaded)
}

func templatesShowPools(c *helm.Chart) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(c.Templates())), mayGiveMachines)
}
