package compare

import (
	"cmp"
	"reflect"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// verdictInputs lists the other objects that decide whether a pool's machines are replaced.
func (m *assessment) verdictInputs(p *pool) []model.Reference {
	if t := p.topology; t != nil {
		return m.classInputs(t)
	}

	var out []model.Reference
	add := func(o *model.Object, paths ...[]string) {
		for _, path := range paths {
			if ref := o.Get(path...); ref.Exists() {
				out = append(out, model.Reference{GroupKind: model.RefKind(ref), Namespace: o.Namespace, Name: ref.Get("name").Text()})
			}
		}
	}
	add(p.new, TemplateRefs()...)
	if p.old != nil {
		add(p.old, TemplateRefs()...)
	}

	for _, side := range []*objectStore{m.newStore, m.oldStore} {
		cluster := side.find(ClusterKind, p.Namespace, p.Cluster)
		if cluster == nil {
			continue
		}
		add(cluster, []string{"spec", "infrastructureRef"})
		if p.Kind == MachinePoolKind.Kind { // it inherits from a managed control plane
			add(cluster, []string{"spec", "controlPlaneRef"})
		}
	}
	return lists.Distinct(out)
}

// classChange names the ClusterClass of a Cluster before and after the change.
type classChange struct{ old, new className }

// classInputs returns the old and new class of a Cluster with their templates. Clusters share the result.
func (m *assessment) classInputs(t *topology) []model.Reference {
	classes := classChange{old: classOf(cmp.Or(t.old, t.new)), new: classOf(t.new)}
	if known, ok := m.classInputsCache[classes]; ok {
		return known
	}

	inputs := lists.Distinct(append(m.newStore.classReferences(classes.new), m.oldStore.classReferences(classes.old)...))
	if m.classInputsCache == nil {
		m.classInputsCache = map[classChange][]model.Reference{}
	}
	m.classInputsCache[classes] = inputs
	return inputs
}

// classReferences names a class, even if it is missing, and the templates that were found for it.
func (store *objectStore) classReferences(name className) []model.Reference {
	refs := []model.Reference{{GroupKind: ClassKind, Namespace: name.namespace, Name: name.name}}
	if b := store.blueprint(name); b != nil {
		refs = append(refs, lists.Map(b.classAndTemplates, (*model.Object).Reference)...)
	}
	return refs
}

// sameContent reports whether a class and its templates are the same on both sides.
func (m *assessment) sameContent(oldClass, newClass *blueprint) bool {
	if len(oldClass.classAndTemplates) != len(newClass.classAndTemplates) {
		return false
	}

	for i := range oldClass.classAndTemplates {
		old := m.oldStore.data(oldClass.classAndTemplates[i])
		changed := m.newStore.data(newClass.classAndTemplates[i])
		bothReadable := old != nil && changed != nil
		if !bothReadable || !reflect.DeepEqual(old["spec"], changed["spec"]) {
			return false
		}
	}
	return true
}
