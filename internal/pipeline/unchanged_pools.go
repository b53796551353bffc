package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// MaySkipPools reports whether the input shows signs of pools, which ChangedOnly may have left out. It renders nothing.
func (c *Change) MaySkipPools() bool {
	if !c.ChangedOnly {
		return false
	}
	return !c.comparesRevisions || slices.ContainsFunc(c.head.Selected(), mayYieldPools)
}

func mayYieldPools(u *render.Unit) bool {
	return u.Definition != nil || u.Content.Has(manifest.Definitions|manifest.Clusters|manifest.Machines)
}
