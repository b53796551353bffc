package evaluate

import (
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// kappVersioned makes Carvel's kapp create a copy of an edited object under a new name, and put that
// name into the objects that refer to it. So an edit of a template, which otherwise replaces nothing,
// rolls its pools, and admission sees a creation.
const kappVersioned = "kapp.k14s.io/versioned"

// kapp knows which templates of a change are versioned.
type kapp struct {
	// overlaidKinds get the annotation from a ytt overlay. Finding them reads every manifest.
	overlaidKinds func() []string
	// renames caches isRenamed, which several rules call.
	renames manifest.Memo[[2]*model.Object, bool]
}

func newKapp(change *pipeline.Change) *kapp {
	return &kapp{overlaidKinds: sync.OnceValue(func() []string { return change.KindsOverlaidWith(kappVersioned) })}
}

// isVersioned reports whether either side of an edited template has or gets the annotation.
func (k *kapp) isVersioned(old, changed *model.Object) bool {
	_, before := old.Annotation(kappVersioned)
	_, after := changed.Annotation(kappVersioned)
	annotated := before || after
	return annotated || slices.Contains(k.overlaidKinds(), changed.Kind)
}

// isRenamed reports whether kapp creates an object of the desired state under a new name.
func (k *kapp) isRenamed(base *model.Snapshot, o *model.Object) bool {
	if kinds.RoleOf(o.GroupKind()) != kinds.Template {
		return false
	}
	old := base.Find(o.Reference())
	if old == nil {
		return false
	}
	return k.renames.Get([2]*model.Object{old, o}, func() bool {
		return len(changedFields(old, o)) > 0 && k.isVersioned(old, o)
	})
}
