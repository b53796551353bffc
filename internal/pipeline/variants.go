package pipeline

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// withPairedVariants drops the variants for a values file that has none on the other side, where
// a unit reads it. Their pools would look new or deleted.
func withPairedVariants(units, others []*render.Unit) []*render.Unit {
	paired := map[string]bool{}
	for _, u := range others {
		if v := render.VariantOf(u); v != nil {
			paired[v.File] = true
		}
	}

	return lists.Filter(units, func(u *render.Unit) bool {
		for u.Parent != nil {
			u = u.Parent
		}
		v := render.VariantOf(u)
		return v == nil || paired[v.File]
	})
}
