package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// MaySkipPools reports whether ChangedOnly may have left out a pool of the input. It renders nothing.
func (c *Change) MaySkipPools() bool {
	if !c.ChangedOnly {
		return false
	}
	return !c.revisions || slices.ContainsFunc(c.head.Selected(), mayYieldPools)
}

// mayYieldPools counts any object that a rule reads: a class or a ConfigMap brings in the pools that use it.
func mayYieldPools(u *render.Unit) bool {
	if u.Pending || u.Definition != nil {
		return true
	}
	return slices.ContainsFunc(u.Objects, func(o *render.Object) bool {
		return !manifest.IsNamespace(o.GroupKind())
	})
}
