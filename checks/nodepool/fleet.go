package nodepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Fleet finds the objects that belong to each NodePool of a snapshot. Pools are linked on demand, and
// may be linked concurrently, so callers need not keep all of them in memory.
type Fleet struct {
	linker
	workloads map[*model.Object]bool
}

// NewFleet indexes the objects of a snapshot.
func NewFleet(s *model.Snapshot, params Parameters) *Fleet {
	return &Fleet{linker: newLinker(s, params)}
}

// Pools links every NodePool, sorted by namespace and name.
func (f *Fleet) Pools() []*Pool {
	return lists.Map(f.snapshot.List(model.NodePoolKind, ""), f.Pool)
}

// Claims reports whether an object is the workload of a NodePool.
func (f *Fleet) Claims(o *model.Object) bool {
	if f.workloads == nil {
		f.workloads = map[*model.Object]bool{}
		for _, p := range f.Pools() {
			if p.Workload != nil {
				f.workloads[p.Workload.Object] = true
			}
		}
	}
	return f.workloads[o]
}
