package compare

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// poolDependencies lists the other objects that decide whether a pool's machines are replaced.
func (m *assessment) poolDependencies(p *pool) []model.Reference {
	if t := p.topology; t != nil {
		return m.classDependencies(t)
	}

	refs := appendReferences(nil, p.new, TemplateRefs()...)
	if p.old != nil {
		refs = appendReferences(refs, p.old, TemplateRefs()...)
	}
	if p.Kind == model.MachinePoolKind.Kind {
		for _, e := range m.userDataEdits(p.new) {
			refs = append(refs, e.source.Reference())
		}
		for _, e := range m.variableEdits(p.new) {
			refs = append(refs, e.source.Reference())
		}
	}
	for _, store := range []*objectStore{m.newStore, m.oldStore} {
		cluster := store.find(model.ClusterKind, p.Namespace, p.Cluster)
		if cluster == nil {
			continue
		}
		refs = appendReferences(refs, cluster, []string{"spec", "infrastructureRef"})
		if p.Kind == model.MachinePoolKind.Kind { // it inherits from a managed control plane
			refs = appendReferences(refs, cluster, []string{"spec", "controlPlaneRef"})
		}
	}
	return lists.Distinct(refs)
}

// appendReferences appends the objects that o refers to at the given paths.
func appendReferences(refs []model.Reference, o *model.Object, paths ...[]string) []model.Reference {
	for _, path := range paths {
		if ref := o.Get(path...); ref.Exists() {
			refs = append(refs, model.Reference{GroupKind: model.RefKind(ref), Namespace: o.Namespace, Name: ref.Get("name").Text()})
		}
	}
	return refs
}

// classChange names the ClusterClass of a Cluster before and after the change.
type classChange struct{ old, new className }

// classDependencies returns the old and new class of a Cluster with their templates. Clusters share the result.
func (m *assessment) classDependencies(t *topology) []model.Reference {
	classes := classChange{old: classOf(cmp.Or(t.old, t.new)), new: classOf(t.new)}
	if known, ok := m.dependenciesByClass[classes]; ok {
		return known
	}

	inputs := lists.Distinct(append(m.newStore.classReferences(classes.new), m.oldStore.classReferences(classes.old)...))
	if m.dependenciesByClass == nil {
		m.dependenciesByClass = map[classChange][]model.Reference{}
	}
	m.dependenciesByClass[classes] = inputs
	return inputs
}

// classReferences names a class, even if it is missing, and the templates that were found for it.
func (store *objectStore) classReferences(name className) []model.Reference {
	refs := []model.Reference{{GroupKind: model.ClusterClassKind, Namespace: name.namespace, Name: name.name}}
	if b := store.blueprint(name); b != nil {
		refs = append(refs, lists.Map(b.classAndTemplates, (*model.Object).Reference)...)
	}
	return refs
}
