package compare

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/modulevars"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// variableEdit is an edit of a ConfigMap or Secret from which the Terraform module of a MachinePool, or of its
// cluster, takes variables. Only the module knows whether that replaces instances.
type variableEdit struct {
	modulevars.Edit
	// source is the object after the change, and reader names it in variablesFrom.
	source, reader *model.Object
}

// variableEdits compares the sources that both states have. The gate judges those that are added or removed,
// because it knows whether the base is complete.
func (m *assessment) variableEdits(pool *model.Object) []variableEdit {
	var edits []variableEdit
	for _, reader := range m.variableReaders(pool) {
		for _, ref := range provider.AppliedVariableSources(reader) {
			name := ref.Holder(pool.Namespace)
			before := m.oldStore.sourcesOf(name)
			for _, source := range m.newStore.sourcesOf(name) {
				for _, e := range editsOfDefinition(before, source) {
					edits = append(edits, variableEdit{Edit: e, source: source, reader: reader})
				}
			}
		}
	}
	return edits
}

// variableReaders returns the infrastructure of a MachinePool and of its cluster. Either may be nil.
func (m *assessment) variableReaders(pool *model.Object) []*model.Object {
	return []*model.Object{m.newStore.resolve(pool, InfrastructurePath...), m.clusterSettings(m.newStore, pool)}
}

// editsOfDefinition finds no edit if any old definition of the source has the same variables.
func editsOfDefinition(before []*model.Object, source *model.Object) []modulevars.Edit {
	var edits []modulevars.Edit
	for _, old := range lists.Filter(before, func(o *model.Object) bool { return o.Kind == source.Kind }) {
		if edits = modulevars.Edits(old, source); len(edits) == 0 {
			return nil
		}
	}
	return edits
}

// cause returns the edit as a Cause that points at the key. It shows the values of a ConfigMap only.
func (e variableEdit) cause() Cause {
	at, field := e.New, e.New
	if !e.New.Exists() {
		at, field = e.source.Get("metadata", "name"), e.Old
	}
	c := Cause{
		Path: field.Path(), From: wording.HiddenValue, To: wording.HiddenValue, Position: e.source.At(at),
		Via: []string{e.source.Kind + " " + e.source.Namespace + "/" + e.source.Name}, UserData: e.source.Reference(),
	}
	if e.source.Kind == "ConfigMap" {
		c.From, c.To = displayValue(e.Old, e.Key), displayValue(e.New, e.Key)
	}
	return c
}

// withVariableEdits adds the effect of new variables to the outcome of a MachinePool.
func (m *assessment) withVariableEdits(result outcome, p *pool) outcome {
	edits := m.variableEdits(p.new)
	if len(edits) == 0 {
		return result
	}
	causes := lists.Map(edits, variableEdit.cause)
	// The pool and its cluster may read the same source.
	causes = lists.Map(lists.GroupBy(causes, func(c Cause) string { return c.Via[0] + " " + c.Path }), func(same []Cause) Cause { return same[0] })
	result = result.because(slices.Concat(result.causes, causes))
	if result.rolls == Yes {
		return result
	}
	source, reader := edits[0].source, edits[0].reader
	return result.inDoubt(model.NotEvaluated{
		ID: "provider",
		Because: reader.Kind + " " + reader.Name + " takes variables from " + source.Kind + " " + source.Name +
			", and its Terraform module decides whether their edit replaces the instances of " + p.title(),
		How: "plan the module with the new variables, and see whether the plan replaces instances",
	})
}

// uncomparedVariableNotes names the Secrets of the input that hold variables of a running pool, and that the
// base lacks. That is always so for a live base.
func (m *assessment) uncomparedVariableNotes() []model.NotEvaluated {
	var notes []model.NotEvaluated
	for _, old := range lists.Filter(m.Base.List(model.MachinePoolKind, ""), ownership.IsFromCluster) {
		for _, ref := range lists.FlatMap(m.variableReaders(old), provider.AppliedVariableSources) {
			name := ref.Holder(old.Namespace)
			secret := m.New.Find(name)
			if secret != nil && name.GroupKind == secretKind && len(m.oldStore.sourcesOf(name)) == 0 && (m.Selects(old) || m.Selects(secret)) {
				notes = append(notes, model.NotEvaluated{
					ID:      "secret-value",
					Because: "Secret " + name.Namespace + "/" + name.Name + " was not compared with its old value, and new variables may replace the instances of MachinePool " + old.Name,
					How:     "check edits of the Secret with --base-ref in CI",
				})
			}
		}
	}
	return notes
}
