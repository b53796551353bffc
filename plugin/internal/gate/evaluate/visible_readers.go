package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// readerIndex says which units deliver a ConfigMap or Secret, and which visibly read it. A visible reader explains
// why the object exists, which speaks against a hidden reader or a copy.
type readerIndex struct {
	deliverers map[model.Reference][]*target.Unit
	// valueReaders take Helm values or variables from an object. They and workloads are only of units that are applied.
	valueReaders map[model.Reference][]*target.Unit
	workloads    render.Workloads
	unitOf       map[*render.Unit]*target.Unit
}

func indexReaders(units []*target.Unit) *readerIndex {
	index := &readerIndex{
		deliverers:   map[model.Reference][]*target.Unit{},
		valueReaders: map[model.Reference][]*target.Unit{},
		unitOf:       map[*render.Unit]*target.Unit{},
	}
	for _, u := range units {
		for _, o := range u.Objects {
			index.deliverers[o.Reference()] = append(index.deliverers[o.Reference()], u)
		}
	}

	applied := lists.Filter(units, func(u *target.Unit) bool { return !u.NotApplied })
	for _, u := range applied {
		index.unitOf[u.Unit] = u
		for _, ref := range u.FoundValueSources() {
			index.valueReaders[ref] = append(index.valueReaders[ref], u)
		}
	}
	index.workloads = render.FindWorkloads(lists.Map(applied, func(u *target.Unit) *render.Unit { return u.Unit }))
	return index
}

// sharesCluster reports whether a unit may deliver to a management cluster that gets the object.
func (x *readerIndex) sharesCluster(u *target.Unit, o *model.Object) bool {
	deliverers := x.deliverers[o.Reference()]
	return len(deliverers) == 0 || slices.ContainsFunc(deliverers, func(d *target.Unit) bool { return d.Target.MayBeSame(u.Target) })
}

func (x *readerIndex) isReadByWorkload(o *model.Object) bool {
	return x.workloads.AnyReads(kinds.SecretOf(o), func(u *render.Unit) bool { return x.sharesCluster(x.unitOf[u], o) })
}

func (x *readerIndex) isReadAsValues(o *model.Object) bool {
	return slices.ContainsFunc(x.valueReaders[o.Reference()], func(u *target.Unit) bool {
		// Flux reads the values where the unit's own object is, even if a kubeConfig sends its output elsewhere.
		return x.sharesCluster(u, o) || u.ParentUnit != nil && x.sharesCluster(u.ParentUnit, o)
	})
}

// isReadByRendering reports whether an object gives values or variables to a unit, or is the source of a replacement.
func (x *readerIndex) isReadByRendering(o *model.Object) bool {
	return x.isReadAsValues(o) || slices.ContainsFunc(x.deliverers[o.Reference()], func(u *target.Unit) bool { return u.HasReplacementFrom(o) })
}
