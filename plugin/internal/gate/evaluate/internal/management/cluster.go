// Package management has what every stage of the evaluation reads: the objects of one management cluster
// before and after a change. It has no results.
package management

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Cluster has the objects of one management cluster before and after a change.
type Cluster struct {
	// Desired and Base are as the API server stores them. Base is nil if nothing exists yet.
	Desired, Base *model.Snapshot
	// Written is Desired without the API server's defaults.
	Written *model.Snapshot
	// BaseIsComplete is true if an object that Base lacks does not exist.
	BaseIsComplete bool

	// Scope says what Flux, Argo CD or Helm does to each object.
	Scope *pipeline.Scope
	// Change has the files and units of all management clusters.
	Change *pipeline.Change

	// Selects is the user's selection by namespace, label or field.
	Selects func(*model.Object) bool
	// IncludeAffected adds the Clusters outside the input whose class or templates change.
	IncludeAffected bool
}

// ShouldReport reports whether the user wants results about an object, and this management cluster is the
// one to give them.
func (c Cluster) ShouldReport(o *model.Object) bool { return c.Selects(o) && c.Scope.Reports(o) }

// NeedsVerdict reports whether a pool or Cluster gets a verdict if the change affects it.
func (c Cluster) NeedsVerdict(o *model.Object) bool {
	if !c.ShouldReport(o) {
		return false
	}
	return c.IncludeAffected || c.Desired.Find(o.Reference()) != nil
}

// OnlyReported drops the findings and notes about objects of the snapshots that are not reported.
func (c Cluster) OnlyReported(r model.Result, in ...*model.Snapshot) model.Result {
	r.Findings = slices.DeleteFunc(r.Findings, func(f model.Finding) bool { return c.omits(f.Object, in) })
	r.NotEvaluated = slices.DeleteFunc(r.NotEvaluated, func(n model.NotEvaluated) bool { return c.omits(n.Object, in) })
	return r
}

func (c Cluster) omits(ref *model.ObjectRef, in []*model.Snapshot) bool {
	if ref == nil {
		return false
	}
	o := model.FindIn(ref.Reference(), in...)
	return o != nil && !c.ShouldReport(o)
}

// OutcomeOfPool says what the sync does to a pool, or to the Cluster whose topology has it. It may be nil.
func (c Cluster) OutcomeOfPool(r *rollout.Rollout) *apply.Outcome {
	return c.Scope.Outcome(verdict.DefinitionOf(r))
}

// Latest returns an object as it will be, or else as it was. It is nil if neither snapshot has it.
func (c Cluster) Latest(ref model.Reference) *model.Object {
	return model.FindIn(ref, c.Desired, c.Base)
}

// IsNew reports whether an object does not exist before the change.
func (c Cluster) IsNew(ref model.Reference) bool {
	if o := c.Scope.Outcome(ref); o != nil {
		return len(o.Old) == 0
	}
	return c.Base.Find(ref) == nil
}

// IsUnaffected reports whether an object, and all that it depends on, is the same in two compared revisions.
func (c Cluster) IsUnaffected(ref model.Reference) bool {
	return c.Change.ComparesRevisions() && !c.Scope.IsAffected(ref)
}

// HasHiddenValues reports whether a chart renders an object, and inputs that cannot be read may add to it.
func (c Cluster) HasHiddenValues(o *model.Object) bool {
	outcome := c.Scope.Outcome(o.Reference())
	return outcome != nil && slices.ContainsFunc(outcome.RenderedInHead, func(rendered target.DeliveredObject) bool {
		return rendered.Origin.Template != "" && slices.ContainsFunc(rendered.Unit.Gaps, func(gap render.Gap) bool { return gap.Extent == render.OnlyFields })
	})
}

// Existing returns the objects that may exist now: the base, and if that is partial, the desired
// objects that it lacks.
func (c Cluster) Existing() *model.Snapshot {
	if c.BaseIsComplete {
		return c.Base
	}
	lacking := lists.Filter(c.Desired.All(), func(o *model.Object) bool { return c.Base.Find(o.Reference()) == nil })
	return c.Base.With(lacking...)
}

// CameFromAPIServer is true for a live or dumped object, and false for a manifest.
func CameFromAPIServer(o *model.Object) bool { return !o.Rendered() }
