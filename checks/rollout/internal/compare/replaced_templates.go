package compare

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// compareReferencedTemplates compares the old and the new template of a reference whose name changes.
// Templates are immutable, so users edit one by referring to a new one. path is the path of the
// reference's name.
func compareReferencedTemplates(before, after *objectStore, old, changed *model.Object, path string) (editedObject, bool) {
	refPath, isName := strings.CutSuffix(path, ".name")
	oldTemplates := before.findReferenced(old.Follow(refPath), changed.Namespace)
	newTemplates := after.findReferenced(changed.Follow(refPath), changed.Namespace)
	if len(oldTemplates) == 0 || len(newTemplates) == 0 {
		return editedObject{}, false
	}
	if !isName || oldTemplates[0].GroupKind() != newTemplates[0].GroupKind() {
		return editedObject{}, false
	}

	s := editedObject{old: InVersionOf(oldTemplates[0], newTemplates[0]), new: newTemplates[0], path: []string{"spec"}}
	var err error
	s.edits, err = findEdits(s.old.Get("spec"), s.new.Get("spec"))
	return s, err == nil
}

// replacedTemplates compares the templates that a class replaces, and marks the edits of their names. A
// new name alone does not make a topology replace machines.
func (t *topology) replacedTemplates(class editedObject) []editedObject {
	var out []editedObject
	for i, e := range class.edits {
		if s, ok := compareReferencedTemplates(t.before.store, t.after.store, class.old, class.new, e.value().Path()); ok {
			class.edits[i].isTemplateRename = true
			out = append(out, s)
		}
	}
	return out
}

// withTemplateEdits inserts, after each cause that refers to a new template, how that template differs
// from the old one. It also counts the templates that only get a new name.
func (m *assessment) withTemplateEdits(p *pool, causes []Cause) (expanded []Cause, onlyRenamed int) {
	old := InVersionOf(p.old, p.new)
	expanded = causes[:0:0] // empty, and not sharing memory with causes
	for _, c := range causes {
		expanded = append(expanded, c)
		template, ok := compareReferencedTemplates(m.oldStore, m.newStore, old, p.new, c.Path)
		if !ok {
			continue
		}
		if len(template.edits) == 0 {
			onlyRenamed++
		}

		for _, e := range template.edits {
			cause := template.cause(e)
			cause.Inside = true // the field is in the template, not in the pool
			cause.Via = []string{template.new.Kind + " " + template.new.Name}
			expanded = append(expanded, cause)
		}
	}
	return expanded, onlyRenamed
}
