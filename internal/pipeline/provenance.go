package pipeline

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// This file drops each status that says nothing about a cluster, as the input enters a comparison.
// Until then the objects are as they were written, which digests and the public readers depend on.

// dropServerFields is for the units of a git revision, in which every object is a manifest.
func dropServerFields(units []*render.Unit) {
	for _, u := range units {
		if u.Definition != nil {
			u.Definition.Object = u.Definition.Object.AsManifest()
		}
		convertObjects(u, (*model.Object).AsManifest)
	}
}

// dropServerFieldsOfManifests is for units that are not from a git revision. What a Flux or Argo CD object
// applies is a manifest. Any other file may be a dump, so it loses only an empty status.
func dropServerFieldsOfManifests(units []*render.Unit) {
	for _, u := range units {
		if u.Definition != nil {
			convertObjects(u, (*model.Object).AsManifest)
		} else {
			convertObjects(u, (*model.Object).WithoutEmptyStatus)
		}
	}
}

// convertObjects replaces the objects of a unit in place. They are the unit's own copies.
func convertObjects(u *render.Unit, convert func(*model.Object) *model.Object) {
	for _, o := range u.Objects {
		o.Object = convert(o.Object)
	}
}

// withoutEmptyStatuses is for a side of plain files, which has no units. The receiver may be nil.
func (s *Side) withoutEmptyStatuses() *Side {
	if s == nil || s.Plain == nil {
		return s
	}
	out := *s
	out.Plain = model.MapObjects(s.Plain, (*model.Object).WithoutEmptyStatus)
	return &out
}
