package compare

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// A user may know better than the webhooks that are compiled in, and accept their refusal as mistaken:
//
//	spec.deletion.order: Cheapest   Only a newer Cluster API has this value. The pool is compared as usual.
//	spec.clusterName: other         No known release lets this field change, so the effect is unknown.
//
// This file has the cases of the second kind, in which "no" would still rely on the refusal.

func (m *assessment) isAdmitted(o *model.Object) bool {
	return len(m.Admitted) > 0 && m.Admitted[o.Reference()]
}

func acceptedRefusalNote(o *model.Object) model.NotEvaluated {
	return model.NotEvaluated{
		ID:      "unaccounted",
		Because: "it is unknown what a cluster does if it takes the change of " + o.Kind + " " + o.Name + " instead of refusing it",
		How:     model.ReviewAdvice,
	}
}

// refusesOnlyTheUpdate reports whether one of the refusals would not apply to a new object.
func (change *standaloneChange) refusesOnlyTheUpdate(refusals []engine.Refusal) bool {
	if len(refusals) == 0 || change.old == nil {
		return false
	}
	ofCreation, _ := webhookOf(change.new.Kind)(nil, change.newData())
	return slices.ContainsFunc(refusals, func(r engine.Refusal) bool { return !slices.Contains(ofCreation, r) })
}

// doubtIfImmutableFieldChanges makes a pool unknown that seems to keep its machines, although an immutable
// field of the pool or of its infrastructure changes.
func (m *assessment) doubtIfImmutableFieldChanges(p *pool) {
	if p.Rolls != No && !p.UnderWay || p.old == nil { // The change rolls the pool anyway, or creates it.
		return
	}
	for _, o := range m.immutableEdits {
		if o.Reference() == p.new.Reference() || slices.Contains(p.Inputs, o.Reference()) {
			p.setOutcome(p.currentOutcome().inDoubt(acceptedRefusalNote(o)))
			p.UnderWay = false
			return
		}
	}
}

// hasOnlyAdmittedClassInInput reports whether the accepted refusal of the ClusterClass stands for that of the
// Cluster, which gets no finding of its own because the input lacks it.
func (t *topology) hasOnlyAdmittedClassInInput() bool {
	return !t.isClusterInInput() && t.assessment.Admitted[model.ClassOf(t.new)]
}

// outcomeDespiteRefusal corrects the compared outcome of a pool whose Cluster is taken to be admitted. It
// keeps the refusals of the pool's generated objects, which the user may not have seen yet.
func (t *topology) outcomeDespiteRefusal(p *pool, compared outcome, ofGenerated []engine.Refusal) outcome {
	_, existed := t.before.generatedPool(p.key)
	gainsTopology := !t.isNewCluster() && !t.hadTopology()
	hasInvalidVariables := len(t.after.refusals) > 0

	switch {
	case hasInvalidVariables && t.hadTopology() && t.isUntouched(p):
		compared = unchanged()
	case compared.rolls == No && (gainsTopology || existed && len(ofGenerated) > 0):
		compared = compared.inDoubt(acceptedRefusalNote(t.new))
	}
	compared.refusals = ofGenerated
	return compared
}
