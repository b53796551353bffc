package manifest

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

const (
	terraformPool     = "TerraformMachinePool"
	terraformTemplate = "TerraformMachinePoolTemplate"
)

// Reads reports whether any rule looks at objects of the kind, so that sources
// need not keep others.
func Reads(gk model.GroupKind) bool {
	switch gk.Group {
	case wellknown.ClusterAPIGroup:
		return gk.Kind == "MachinePool" || gk.Kind == "Cluster" || gk.Kind == "ClusterClass" || gk.Kind == "MachineHealthCheck"
	case wellknown.InfrastructureGroup:
		return gk.Kind == terraformPool || gk.Kind == terraformTemplate || gk.Kind == "TerraformCluster"
	}
	return false
}

// index holds the pools and scaling groups of the input.
type index struct {
	pools  []*pool
	groups []*scalingGroup
	// owners maps each TerraformMachinePool to the MachinePool that refers to it.
	owners map[nameKey]*pool
}

type nameKey struct{ namespace, name string }

// indexed returns the index, which it builds on first use. Rules may call it concurrently.
func (in *Input) indexed() *index {
	in.once.Do(func() {
		idx := &in.index
		idx.owners = map[nameKey]*pool{}
		for _, o := range in.New.ListUnambiguous(model.MachinePoolKind) {
			idx.addMachinePool(newMachinePool(o))
		}
		for _, o := range in.Base.ListUnambiguous(model.MachinePoolKind) {
			idx.recordOwner(newMachinePool(o))
		}
		for _, o := range in.New.ListUnambiguous(model.ClusterClassKind) {
			idx.pools = append(idx.pools, classPools(o)...)
		}
		for _, o := range in.New.ListUnambiguous(model.ClusterKind) {
			idx.pools = append(idx.pools, topologyPools(o, in)...)
		}
		idx.groups = scalingGroups(in.New)
	})
	return &in.index
}

func (idx *index) addMachinePool(p *pool) {
	idx.pools = append(idx.pools, p)
	idx.recordOwner(p)
}

// recordOwner records the pool as the owner of its TerraformMachinePool. The first owner stays, so a
// new manifest takes precedence over the base (the state before the change).
func (idx *index) recordOwner(p *pool) {
	ref := p.template.Get("infrastructureRef")
	if ref.Get("kind").Text() != terraformPool {
		return
	}
	key := nameKey{p.object.Namespace, ref.Get("name").Text()}
	if _, known := idx.owners[key]; !known {
		idx.owners[key] = p
	}
}

// baseObject returns an object as it was before the change, or nil if it is new or ambiguous there.
func (in *Input) baseObject(o *model.Object) *model.Object {
	old := in.Base.Find(o.Reference())
	if old == nil || len(old.Duplicates) > 0 {
		return nil
	}
	return old
}
