package pipeline

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// withPairedVariants drops each variant (a chart rendered with one of its extra values files) that the
// other side lacks because a unit reads the file there. Its pools would look new or deleted.
func withPairedVariants(units, others []*render.Unit) []*render.Unit {
	paired := map[string]bool{}
	for _, u := range others {
		if v := u.Variant(); v != nil {
			paired[v.File] = true
		}
	}

	return lists.Filter(units, func(u *render.Unit) bool {
		for u.Parent != nil {
			u = u.Parent
		}
		v := u.Variant()
		return v == nil || paired[v.File]
	})
}
