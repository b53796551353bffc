package predict

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// snapshots are the new manifests and the existing objects. The base may be nil.
type snapshots struct{ manifests, base *model.Snapshot }

// afterAndBefore returns an object's versions in the manifests and in the base. Either may be nil.
func (s snapshots) afterAndBefore(gk model.GroupKind, namespace, name string) (now, before *model.Object) {
	return getObject(s.manifests, gk, namespace, name), getObject(s.base, gk, namespace, name)
}

// getObject returns nil if the object is missing or has duplicate YAML keys.
func getObject(s *model.Snapshot, gk model.GroupKind, namespace, name string) *model.Object {
	if s == nil {
		return nil
	}
	o, ok := s.Get(gk, namespace, name)
	if !ok || len(o.Duplicates) > 0 {
		return nil
	}
	return o
}
