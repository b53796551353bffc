package compare

import (
	"slices"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file lists the edits of a Cluster, its ClusterClass and the templates. To learn which of them
// replace machines, findCauses undoes one at a time, so each comes with a way to undo it.

// maxEdits limits how many edits are reverted.
const maxEdits = 40

// candidateEdit is an edit that may be the cause of a rollout. cause describes it for the report.
type candidateEdit struct {
	cause Cause
	// reverted returns the new objects without the edit, or nil if that fails.
	reverted func() *objectStore
}

// clusterCandidates returns the edits of the Cluster, including labels and annotations, which patches may read.
func (t *topology) clusterCandidates() []candidateEdit {
	if isIdentical(t.old, t.new) {
		return nil
	}
	return t.candidateEdits(computeEdits(
		editedObject{old: t.old, new: t.new, path: []string{"spec"}},
		editedObject{old: t.old, new: t.new, path: []string{"metadata", "labels"}},
		editedObject{old: t.old, new: t.new, path: []string{"metadata", "annotations"}},
	))
}

// classCandidates are the edits of the class and its templates. All its Clusters share them.
func (t *topology) classCandidates() []candidateEdit {
	b := t.after.blueprint
	if b == nil {
		return nil
	}

	b.candidateEditsOnce.Do(func() {
		sources := computeEdits(lists.Map(b.classAndTemplates, func(o *model.Object) editedObject {
			return editedObject{old: t.before.store.find(o.GroupKind(), o.Namespace, o.Name), new: o, path: []string{"spec"}}
		})...)
		// If the class now refers to another template, compare the contents of the old and the new template.
		if len(sources) > 0 && sources[0].new == b.class {
			sources = append(sources, t.replacedTemplates(sources[0])...)
		}
		b.candidateEditsCache = t.candidateEdits(sources)
	})
	return b.candidateEditsCache
}

// candidateEdits returns up to maxEdits edits. It skips new template names, which alone roll nothing.
func (t *topology) candidateEdits(sources []editedObject) []candidateEdit {
	var out []candidateEdit
	after := t.assessment.newStore
	for _, source := range sources {
		for i, e := range source.edits {
			isRealEdit := !source.omitsControllerField(e) && !isRespelledByCluster(source.old, e)
			if !e.isTemplateRename && isRealEdit && len(out) < maxEdits {
				out = append(out, candidateEdit{
					cause:    t.causeWithPatches(source, e),
					reverted: sync.OnceValue(func() *objectStore { return source.revert(after, i) }),
				})
			}
		}
	}
	return out
}

// editedObject is the old and the new version of an object, with the edits in the field at path.
type editedObject struct {
	old, new *model.Object
	path     []string
	edits    []edit
}

// controllerFields are those that Cluster API fills in on a Cluster with a topology.
var controllerFields = []string{"spec.controlPlaneRef", "spec.infrastructureRef", "spec.controlPlaneEndpoint"}

// omitsControllerField reports whether an edit only looks like one, because a manifest is compared with
// a Cluster that the controllers have completed.
func (source editedObject) omitsControllerField(e edit) bool {
	if source.new.GroupKind() != model.ClusterKind || source.old.Rendered() || e.new.Present() {
		return false
	}
	return slices.ContainsFunc(controllerFields, func(field string) bool { return strings.HasPrefix(e.old.Path(), field) })
}

// computeEdits computes the edits of each object, and drops the objects that have none.
func computeEdits(all ...editedObject) []editedObject {
	return lists.FilterMap(all, func(source editedObject) (editedObject, bool) {
		if source.old == nil || source.old == source.new {
			return source, false
		}
		var err error
		source.old = InVersionOf(source.old, source.new)
		source.edits, err = findEdits(source.old.Get(source.path...), source.new.Get(source.path...))
		return source, err == nil && len(source.edits) > 0
	})
}

// revert returns the objects of a store with edit i undone, or nil if the object cannot be decoded.
func (source editedObject) revert(store *objectStore, i int) *objectStore {
	part, err := withoutEdit(source.old.Get(source.path...), source.new.Get(source.path...), i)
	data, decodeErr := objectData(source.new)
	if err != nil || decodeErr != nil {
		return nil
	}

	parent := data
	for _, field := range source.path[:len(source.path)-1] {
		parent, _ = parent[field].(engine.Object)
	}

	parent[source.path[len(source.path)-1]] = part
	return store.withOverride(source.new, data)
}
