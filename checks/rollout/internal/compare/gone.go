package compare

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Gone finds the classes and templates of the base that are no longer in the input,
// where both are the same files.
func Gone(desired, base *model.Snapshot) []*model.Object {
	return slices.DeleteFunc(base.All(), func(o *model.Object) bool {
		_, stays := desired.Get(o.GroupKind(), o.Namespace, o.Name)
		isTemplate := Reads(o.GroupKind()) && strings.HasSuffix(o.Kind, "Template")
		makesMachines := o.GroupKind() == ClassKind || isTemplate
		return stays || !makesMachines
	})
}

// remaining is the base without the objects that go. A class stays as long as it is
// used: admission refuses to delete it.
func (in Input) remaining() *model.Snapshot {
	if len(in.Gone) == 0 {
		return in.Base
	}

	gone := map[model.Reference]bool{}
	for _, o := range in.Gone {
		gone[o.Reference()] = o.GroupKind() != ClassKind
	}
	return in.Base.Without(func(o *model.Object) bool { return gone[o.Reference()] })
}

// admitRemovals asks admission about the classes that go.
func (m *assessment) admitRemovals() {
	for _, o := range m.Gone {
		if o.GroupKind() != ClassKind || !m.Selects(o) {
			continue
		}
		users, _ := m.users(o)
		if err := engine.AdmitClassRemoval(m.before.data(o), data(users)); err != nil {
			m.removals = append(m.removals, Refusal{o, engine.Refusal{Message: "it was removed from the input, but cannot be deleted: " + err.Error()}})
		}
	}
}

// withoutTemplate says which template of an object goes.
func (m *assessment) withoutTemplate(o *model.Object) (model.NotEvaluated, bool) {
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

// remove adds the pools that the new Cluster no longer has: their machines are
// deleted. A renamed pool is one that goes and one that comes.
func (t *topology) remove() {
	if !t.updates() || t.stopped() {
		return
	}

	stay := entries(t.new)
	for _, lane := range lanes {
		for _, e := range t.old.Get("spec", "topology", "workers", lane.list).Items() {
			key := madeKey{lane.kind.Kind, e.Get("name").Text()}
			if _, ok := stay[key]; ok {
				continue
			}
			p := t.pool(key, e, t.madeObjects[ownedKey{t.new.Namespace, t.new.Name, key}])
			p.Rolls = Yes
			p.How = Deleted
			p.Because = []Cause{{Path: e.Path(), From: key.pool, Position: t.new.At(t.holder(lane.list))}}
		}
	}
}

// holder is the part of the new Cluster that had a list of pools.
func (t *topology) holder(list string) model.Value {
	topology := t.new.Get("spec", "topology")
	for _, v := range []model.Value{topology.Get("workers", list), topology.Get("workers")} {
		if v.Present() {
			return v
		}
	}
	return topology
}
