package compare

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// baseWithoutDeleted returns the base without the deleted objects. ClusterClasses stay, because admission
// refuses to delete a class that is in use.
func (in Input) baseWithoutDeleted() *model.Snapshot {
	if len(in.Gone) == 0 {
		return in.Base
	}

	gone := map[model.Reference]bool{}
	for _, o := range in.Gone {
		gone[o.Reference()] = o.GroupKind() != model.ClusterClassKind
	}
	return in.Base.Without(func(o *model.Object) bool { return gone[o.Reference()] })
}

// admitRemovals runs the webhook for the deletion of ClusterClasses.
func (m *assessment) admitRemovals() {
	for _, o := range m.Gone {
		if o.GroupKind() != model.ClusterClassKind || !m.Selects(o) {
			continue
		}
		clusters, _ := m.clustersUsing(o)
		if err := engine.AdmitClassRemoval(m.oldStore.data(o), readableData(clusters)); err != nil {
			m.refusedDeletions = append(m.refusedDeletions, Refusal{o, engine.Refusal{Message: "the object was removed from the input, but cannot be deleted: " + err.Error()}})
		}
	}
}

// removedTemplateNote returns a "not evaluated" note if the change deletes a template that o refers to.
func (m *assessment) removedTemplateNote(o *model.Object) (model.NotEvaluated, bool) {
	for _, path := range TemplateRefs() {
		ref := o.Get(path...)
		for _, template := range m.Gone {
			sameName := template.Namespace == o.Namespace && template.Name == ref.Get("name").Text()
			if sameName && template.GroupKind() == model.RefKind(ref) {
				return model.NotEvaluated{
					ID: "template-missing", Because: template.Kind + " " + template.Name + " was removed from the input: once it is deleted, no new machines can be created",
					How: "keep the template as long as " + o.Kind + " " + o.Name + " refers to it",
				}, true
			}
		}
	}
	return model.NotEvaluated{}, false
}

// addRemovedPools adds a deletion verdict for each pool that the new Cluster no longer has. A renamed
// pool counts as deleted and created.
func (t *topology) addRemovedPools() {
	if !t.isUpdate() || t.isRefused() {
		return
	}

	remaining := workerEntries(t.new)
	for _, workerKind := range model.WorkerLists {
		for _, e := range t.old.Get("spec", "topology", "workers", workerKind.Field).Items() {
			key := poolKey{workerKind.Kind.Kind, e.Get("name").Text()}
			if _, ok := remaining[key]; ok {
				continue
			}
			p := t.addEntryPool(key, e, t.observedPool(key))
			removal := Cause{Path: e.Path(), From: key.pool, Position: t.new.At(t.workerListOrParent(workerKind.Field))}
			p.setOutcome(replaces(Deleted, []Cause{removal}))
		}
	}
}

// workerListOrParent returns the position to report for a removed entry.
func (t *topology) workerListOrParent(list string) model.Value {
	topology := t.new.Get("spec", "topology")
	for _, v := range []model.Value{topology.Get("workers", list), topology.Get("workers")} {
		if v.Present() {
			return v
		}
	}
	return topology
}
