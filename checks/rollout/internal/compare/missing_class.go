package compare

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// missingClassNote returns a "not evaluated" note if a topology cannot be fully generated in the base
// (the old state) or the input (the new one), because the ClusterClass or a template is missing, or the
// class has external patches. A side's blueprint is its class with the templates, nil if it is missing.
func (t *topology) missingClassNote() (model.NotEvaluated, bool) {
	note := model.NotEvaluated{Object: t.new.Ref()}
	for _, side := range []*topologySide{&t.before, &t.after} {
		class := classOf(side.cluster)
		where := "not in the base"
		if side == &t.after {
			where = "in neither the input nor the base"
		}

		switch {
		case side.blueprint == nil:
			note.ID = "cluster-class"
			note.Because = fmt.Sprintf("ClusterClass %s/%s is %s, so the effect of %s is unknown", class.namespace, class.name, where, t.editedFields())
			note.How = "add the ClusterClass with its templates to --base, or use --base live"
			if !t.hasClassOnOneSideOnly() {
				note.How = supplyClassAdvice(class)
			}
		case side.blueprint.isReadable() && len(side.blueprint.Missing) > 0:
			note.ID = "template-missing"
			note.Because = fmt.Sprintf("templates of ClusterClass %s/%s are %s: %s", class.namespace, class.name, where, strings.Join(side.blueprint.Missing, ", "))
			note.How = "add the templates to --base, or use --base live"
			if gone := lists.Filter(side.blueprint.Missing, t.assessment.isTemplateRemoved); len(gone) > 0 {
				note.Because = fmt.Sprintf("the input no longer has %s, which ClusterClass %s/%s refers to: once a template is deleted, Cluster API stops reconciling the topology", strings.Join(gone, ", "), class.namespace, class.name)
				note.How = "keep the template, or point the ClusterClass at its replacement"
			}
		case side.blueprint.hasExtensions():
			note.ID = "external-patches"
			note.Because = fmt.Sprintf("ClusterClass %s/%s has external patches, and runtime extensions cannot be called offline", class.namespace, class.name)
			note.How = "try the change on a test cluster that runs the runtime extension"
		default:
			continue
		}
		return note, true
	}
	return note, false
}

// isTemplateRemoved reports whether the change deletes a template, given as "KIND NAME".
func (m *assessment) isTemplateRemoved(template string) bool {
	return slices.ContainsFunc(m.Gone, func(o *model.Object) bool { return o.Kind+" "+o.Name == template })
}

// canRuleOutRollout is called for a pool whose generated objects show no rollout, although the class or
// a template is missing. It reports whether that result can be trusted: if both classes lack the same
// templates and the patches ran, or if nothing that the pool is generated from changes.
func (t *topology) canRuleOutRollout(p *pool) bool {
	oldClass := t.before.blueprint
	newClass := t.after.blueprint
	if oldClass.hasExtensions() || newClass.hasExtensions() {
		return t.keepsMachinesWithExtensions(p)
	}

	onBothSides := oldClass != nil && newClass != nil
	patchesRan := onBothSides && !t.after.unpatched
	if patchesRan && slices.Equal(oldClass.Missing, newClass.Missing) {
		return true
	}
	return t.samePoolInputs(p) || t.keepsMachinesWithoutClass(p)
}

func (m *assessment) isClassUnchanged(t *topology) bool {
	name := classOf(t.new)
	same, known := m.classUnchangedCache[name]
	if !known {
		same = t.sameClass()
		m.classUnchangedCache[name] = same
	}
	return same
}

// sameClass reports whether the old and the new class have the same content, or are both missing. It
// ignores their names.
func (t *topology) sameClass() bool {
	if t.hasClassOnOneSideOnly() {
		return false
	}
	if t.before.blueprint == nil {
		return true
	}
	return t.assessment.sameContent(t.before.blueprint, t.after.blueprint)
}

func (t *topology) hasClassOnOneSideOnly() bool {
	return (t.before.blueprint == nil) != (t.after.blueprint == nil)
}
