package chart

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
)

var _ render.PoolChart = (*Chart)(nil)

// PoolsAtHand implements render.PoolChart.
func (c *Chart) PoolsAtHand() bool {
	if c.poolsAtHand != nil {
		return c.poolsAtHand()
	}
	found, _ := c.PoolsLoaded()
	return found
}

// PoolsLoaded implements render.PoolChart.
func (c *Chart) PoolsLoaded() (found, whole bool) {
	loaded, err := c.Load()
	if err != nil {
		return c.poolsInParts != nil && c.poolsInParts(), false
	}
	return c.loadedPools.Get(loaded, func() bool { return templatesShowPools(loaded) }), true
}

func archiveShowsPools(archive []byte) bool {
	loaded, err := helm.LoadArchive(archive)
	if err != nil {
		return anyTextOfArchive(archive, mayGiveMachines)
	}
	return templatesShowPools(loaded)
}

func templatesShowPools(c *helm.Chart) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(c.Templates())), mayGiveMachines)
}
