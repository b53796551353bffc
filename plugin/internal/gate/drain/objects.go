package drain

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
)

// managementObjects finds the objects of one management cluster, before and after the change.
type managementObjects struct {
	*pipeline.Scope
	// ignoresChange makes latest ignore the change.
	ignoresChange bool
}

// before returns an object as it is before the change, or nil.
func (s managementObjects) before(ref model.Reference) *model.Object {
	if o := s.Base.Find(ref); o != nil {
		return o
	}
	if outcome := s.Outcome(ref); outcome != nil && len(outcome.Old) > 0 {
		return outcome.Old[0]
	}
	return nil
}

// latest is the object after the change, or else before it.
func (s managementObjects) latest(ref model.Reference) *model.Object {
	if o, found := s.Desired.Get(ref.GroupKind, ref.Namespace, ref.Name); found && !s.ignoresChange {
		return o
	}
	return s.before(ref)
}

func (s managementObjects) listBefore(kind model.GroupKind, namespace string) []*model.Object {
	if s.Base == nil {
		return nil
	}
	return s.Base.List(kind, namespace)
}

// mayDelete reports whether the sync deletes an object, or may.
func (s managementObjects) mayDelete(ref model.Reference) bool {
	return s.Outcome(ref).MayBeDeleted()
}
