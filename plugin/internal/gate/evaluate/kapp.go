package evaluate

import (
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/scope"
)

// Carvel's kapp does not edit an object with this annotation. It creates a copy under a new name,
// and puts that name into the objects that refer to it. So an edit of a template, which
// otherwise replaces nothing, rolls its pools, and admission sees a creation.
const kappVersioned = "kapp.k14s.io/versioned"

// kapp knows which templates of a change are versioned.
type kapp struct {
	// overlaidKinds get the annotation from a ytt overlay. Finding them reads every manifest.
	overlaidKinds func() []string
	// renames has the answers of renamed, which several rules ask for.
	renames manifest.Memo[[2]*model.Object, bool]
}

func newKapp(change *pipeline.Change) *kapp {
	return &kapp{overlaidKinds: sync.OnceValue(func() []string { return change.KindsOverlaidWith(kappVersioned) })}
}

// versions is for both sides of an edited template.
func (k *kapp) versions(old, changed *model.Object) bool {
	_, before := old.Annotation(kappVersioned)
	_, after := changed.Annotation(kappVersioned)
	annotated := before || after
	return annotated || slices.Contains(k.overlaidKinds(), changed.Kind)
}

// renamed reports whether kapp creates an object of the desired state under a new name.
func (k *kapp) renamed(base *model.Snapshot, o *model.Object) bool {
	if kinds.RoleOf(o.GroupKind()) != kinds.Template {
		return false
	}
	old := scope.Find(o.Reference(), base)
	if old == nil {
		return false
	}
	return k.renames.Get([2]*model.Object{old, o}, func() bool {
		return len(changedFields(old, o)) > 0 && k.versions(old, o)
	})
}
