package compare

import (
	"slices"
	"strings"
	"sync"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Generated objects show that a pool rolls, but not which line of the change is responsible. So this
// file undoes each edit of the Cluster or its class in turn, and generates the pool again.
//
// Suppose that a change raises a pool's replicas, and edits a variable that a patch writes into the image.
// With the old replicas, the machines are the same as with the whole change, so that edit is no cause.
// With the old variable they differ, so the variable is reported.

// maxEdits limits how many edits are reverted.
const maxEdits = 40

// editedObject is the old and the new version of an object, with the edits in the field at path.
type editedObject struct {
	old, new *model.Object
	path     []string
	edits    []edit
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

// candidateEdit is an edit that may be the cause of a rollout. cause describes it for the report.
type candidateEdit struct {
	cause Cause
	// reverted returns the new objects without the edit, or nil if that fails.
	reverted func() *objectStore
}

// candidateEdits returns up to maxEdits edits. It skips new template names, which alone roll nothing.
func (t *topology) candidateEdits(sources []editedObject) []candidateEdit {
	var out []candidateEdit
	after := t.assessment.newStore
	for _, source := range sources {
		for i, e := range source.edits {
			if !e.isTemplateRename && len(out) < maxEdits {
				out = append(out, candidateEdit{
					cause:    t.causeWithPatches(source, e),
					reverted: sync.OnceValue(func() *objectStore { return source.revert(after, i) }),
				})
			}
		}
	}
	return out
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

// revertedEdit is what a topology generates (side) when one edit (cause) is undone. deferredPools are
// the pools whose upgrade an annotation then defers.
type revertedEdit struct {
	cause         Cause
	side          topologySide
	deferredPools map[poolKey]bool
}

// revertEachEdit generates the topology once for each edit, with that edit undone. All pools share the result.
func (t *topology) revertEachEdit() []revertedEdit {
	if t.revertedEditsDone {
		return t.revertedEdits
	}

	t.revertedEditsDone = true
	candidates := slices.Concat(t.clusterCandidates(), t.classCandidates())
	if len(candidates) == 1 {
		t.revertedEdits = []revertedEdit{{cause: candidates[0].cause}} // nothing else can be the cause
	} else {
		t.revertedEdits = lists.Map(candidates[:min(len(candidates), maxEdits)], t.revertEdit)
	}
	return t.revertedEdits
}

// revertEdit generates the topology without one edit. If that fails, the result has only the cause.
func (t *topology) revertEdit(candidate candidateEdit) revertedEdit {
	side := topologySide{
		store:            candidate.reverted(),
		cluster:          t.new,
		versionOverrides: t.after.versionOverrides,
		representatives:  t.after.representatives,
		unpatched:        t.after.unpatched,
	}
	out := revertedEdit{cause: candidate.cause}
	if side.store == nil {
		return out
	}

	// If the undone edit is in the Cluster, it may also change the class, pool versions and deferrals.
	class := classOf(t.new)
	if data, edited := side.store.overrides[t.new]; edited {
		c, err := withContent(t.new, data)
		if err != nil {
			return out
		}
		class = classOf(c)
		side.versionOverrides = t.versionOverrides(c)
		out.deferredPools = deferredPools(c)
	}

	side.blueprint = side.store.blueprint(class)
	side.generate()
	out.side = side
	return out
}

// InVersionOf converts old to the API version of changed, so that moved fields do not look like edits.
// It returns old if conversion fails.
func InVersionOf(old, changed *model.Object) *model.Object {
	if old.Version() == changed.Version() {
		return old
	}

	data, err := objectData(old)
	if err != nil {
		return old
	}
	if data, err = engine.InVersion(data, changed.APIVersion); err != nil {
		return old
	}

	out, err := withContent(old, data)
	if err != nil {
		return old
	}
	return out
}

func withContent(o *model.Object, data engine.Object) (*model.Object, error) {
	var node yaml.Node
	if err := node.Encode(data); err != nil {
		return nil, err
	}
	out := model.NewObject(&node, o.Origin)
	out.Namespace = o.Namespace
	return out, nil
}

// findCauses returns the edits whose undoing changes the pool in a way that replaces machines. If there
// is none, because several edits have the same effect, it returns all edits. If the pool's answer is
// Unknown, edits of unknown effect count too.
func (t *topology) findCauses(p *pool, answer Answer) []Cause {
	after, _ := t.after.generatedPool(p.key)
	out := []Cause{}
	all := []Cause{}
	for _, reverted := range t.revertEachEdit() {
		all = append(all, reverted.cause)
		withoutEdit, ok := reverted.side.generatedPool(p.key)
		if !ok {
			continue
		}

		reasons, err := p.compareGenerated(withoutEdit, after)
		if err != nil {
			continue
		}

		// Replace, Unsure and Due give the reason for a certain, a possible and a scheduled rollout.
		replaces := reasons.Replace != "" || !reasons.Due.IsZero()
		endsDeferral := t.deferrals[p.key] == resumedMaybeBehind && reverted.deferredPools[p.key]
		leavesUnknown := answer == Unknown && reasons.Unsure != ""
		rolls := replaces || endsDeferral
		if rolls || leavesUnknown {
			out = append(out, reverted.cause)
		}
	}

	if len(out) == 0 {
		return all
	}

	// Edits of apiVersion come last. If several references migrate together, reverting one of them only
	// seems to make a difference.
	isAPIVersion := func(c Cause) bool { return strings.HasSuffix(c.Path, ".apiVersion") }
	return slices.Concat(lists.Filter(out, func(c Cause) bool { return !isAPIVersion(c) }), lists.Filter(out, isAPIVersion))
}
