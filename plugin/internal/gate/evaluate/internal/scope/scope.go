// Package scope has what every stage of the evaluation reads: the objects of one management cluster
// before and after a change. It has no results.
package scope

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Sides are the objects of one management cluster before and after a change.
type Sides struct {
	// Desired and Base are as the API server stores them. Base is nil if nothing exists yet.
	Desired, Base *model.Snapshot
	// Written is Desired without the API server's defaults.
	Written *model.Snapshot
	// BaseIsComplete is true if an object that Base lacks does not exist.
	BaseIsComplete bool

	// Delivery says what Flux, Argo CD or Helm does to each object.
	Delivery *pipeline.Scope
	// Change has the files and units of all management clusters.
	Change *pipeline.Change

	// Selects is the user's selection by namespace, label or field.
	Selects func(*model.Object) bool
	// IncludeAffected adds the Clusters outside the input whose class or templates change.
	IncludeAffected bool
}

// Reports reports whether the user wants results about an object, and this management cluster is the
// one to give them.
func (s Sides) Reports(o *model.Object) bool { return s.Selects(o) && s.Delivery.Reports(o) }

// NeedsVerdict reports whether a pool or Cluster gets a verdict if the change affects it.
func (s Sides) NeedsVerdict(o *model.Object) bool {
	if !s.Reports(o) {
		return false
	}
	return s.IncludeAffected || Find(o.Reference(), s.Desired) != nil
}

// OnlyReported drops the findings and notes about objects of the snapshots that are not reported.
func (s Sides) OnlyReported(r model.Result, in ...*model.Snapshot) model.Result {
	r.Findings = slices.DeleteFunc(r.Findings, func(f model.Finding) bool { return s.omits(f.Object, in) })
	r.NotEvaluated = slices.DeleteFunc(r.NotEvaluated, func(n model.NotEvaluated) bool { return s.omits(n.Object, in) })
	return r
}

func (s Sides) omits(ref *model.ObjectRef, in []*model.Snapshot) bool {
	if ref == nil {
		return false
	}
	o := Find(ref.Reference(), in...)
	return o != nil && !s.Reports(o)
}

// Latest returns an object as it will be, or else as it was. It is nil if neither side has it.
func (s Sides) Latest(ref model.Reference) *model.Object { return Find(ref, s.Desired, s.Base) }

// IsNew reports whether an object does not exist before the change.
func (s Sides) IsNew(ref model.Reference) bool {
	if o := s.Delivery.Outcome(ref); o != nil {
		return len(o.Old) == 0
	}
	return Find(ref, s.Base) == nil
}

// IsUnaffected reports whether an object, and all that it depends on, is the same in two compared revisions.
func (s Sides) IsUnaffected(ref model.Reference) bool {
	return s.Change.ComparesRevisions() && !s.Delivery.IsAffected(ref)
}

// Existing returns the objects that may exist now: the base, and if that is partial, the desired
// objects that it lacks.
func (s Sides) Existing() *model.Snapshot {
	if s.BaseIsComplete {
		return s.Base
	}
	lacking := lists.Filter(s.Desired.All(), func(o *model.Object) bool { return Find(o.Reference(), s.Base) == nil })
	return s.Base.With(lacking...)
}

// Find takes an object from the first side that has it. A side may be nil.
func Find(ref model.Reference, sides ...*model.Snapshot) *model.Object {
	for _, s := range sides {
		if s == nil {
			continue
		}
		if o, ok := s.Get(ref.GroupKind, ref.Namespace, ref.Name); ok {
			return o
		}
	}
	return nil
}

// LastManifest is the object as it will be, or else as it was.
func LastManifest(o *apply.Outcome) *model.Object { return cmp.Or(First(o.Desired), First(o.Old)) }

// First returns the first definition of an object, which is the one that the rules read, or nil.
func First(objects []*model.Object) *model.Object {
	if len(objects) == 0 {
		return nil
	}
	return objects[0]
}

// DefinedDifferently reports whether the definitions of one object disagree.
func DefinedDifferently(definitions []*model.Object) bool {
	return len(definitions) > 1 && len(slices.CompactFunc(slices.Clone(definitions), manifest.Equal)) > 1
}
