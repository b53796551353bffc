package compare

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// missingClassNote tells the user why a Cluster's objects cannot be fully generated, before or after the
// change: the ClusterClass or a template is missing, or the class has external patches.
func (t *topology) missingClassNote() (model.NotEvaluated, bool) {
	if note, found := t.missingClassNoteFor(&t.before, "not in the base"); found {
		return note, true
	}
	return t.missingClassNoteFor(&t.after, "in neither the input nor the base")
}

// missingClassNoteFor checks the old or the new state. where ends the sentence "the ClusterClass is ...".
func (t *topology) missingClassNoteFor(state *topologyState, where string) (model.NotEvaluated, bool) {
	class := classOf(state.cluster)
	note := model.NotEvaluated{Object: t.new.Ref()}
	switch {
	case !state.hasClass():
		note.ID = "cluster-class"
		note.Because = fmt.Sprintf("ClusterClass %s/%s is %s, so the effect of %s is unknown", class.namespace, class.name, where, t.editedFields())
		note.How = "add the ClusterClass with its templates to --base, or use --base live"
		if !t.classAppearsOrDisappears() {
			note.How = supplyClassAdvice(class)
		}
	case state.blueprint.isReadable() && len(state.blueprint.Missing) > 0:
		note.ID = "template-missing"
		note.Because = fmt.Sprintf("templates of ClusterClass %s/%s are %s: %s", class.namespace, class.name, where, strings.Join(state.blueprint.Missing, ", "))
		note.How = "add the templates to --base, or use --base live"
		if gone := lists.Filter(state.blueprint.Missing, t.assessment.isTemplateRemoved); len(gone) > 0 {
			note.Because = fmt.Sprintf("the input no longer has %s, which ClusterClass %s/%s refers to: once a template is deleted, Cluster API stops reconciling the topology", strings.Join(gone, ", "), class.namespace, class.name)
			note.How = "keep the template, or point the ClusterClass at its replacement"
		}
	case state.blueprint.hasExtensions():
		note.ID = "external-patches"
		note.Because = fmt.Sprintf("ClusterClass %s/%s has external patches, and runtime extensions cannot be called offline", class.namespace, class.name)
		note.How = "try the change on a test cluster that runs the runtime extension"
	default:
		return note, false
	}
	return note, true
}

// isTemplateRemoved reports whether the change deletes a template, given as "KIND NAME".
func (m *assessment) isTemplateRemoved(template string) bool {
	return slices.ContainsFunc(m.Gone, func(o *model.Object) bool { return o.Kind+" "+o.Name == template })
}

func supplyClassAdvice(class className) string {
	return "use --base live, or add the class and its templates with --filename: " + shell.Command("kubectl get clusterclass %s -n %s -o yaml", class.name, class.namespace)
}

// editedFields describes the Cluster's edits for a message, as in "changing variables[image]".
func (t *topology) editedFields() string {
	var fields []string
	for _, s := range t.clusterCandidates() {
		field := cmp.Or(s.cause.Field, s.cause.Path)
		fields = append(fields, strings.TrimPrefix(field, "spec.topology."))
	}

	if len(fields) == 0 {
		return "the change"
	}
	return "changing " + lists.JoinAtMost(lists.Distinct(fields), 3)
}
