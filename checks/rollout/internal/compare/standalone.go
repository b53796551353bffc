package compare

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// evaluateStandalone decides whether a change replaces the machines of a control plane, MachineDeployment
// or MachinePool that has its own manifest, instead of being generated from a ClusterClass.
func (m *assessment) evaluateStandalone(o *model.Object) *pool {
	p := m.newStandalonePool(o)
	if note, ambiguous := m.ambiguityNote(o); ambiguous {
		p.setOutcome(unknown(note))
		return p
	}

	// Cluster API's code cannot parse a version such as ${KUBERNETES_VERSION}, so it gets a placeholder.
	// The rules must see the objects as they are written.
	old := p.old
	p.old, p.new = withPlaceholderVersions(old, o)
	p.setOutcome(m.standaloneOutcome(p))
	p.old, p.new = old, o
	return p
}

func (m *assessment) standaloneOutcome(p *pool) outcome {
	if note, incomparable := model.WhyIncomparable(p.old, p.new); incomparable {
		return unknown(note)
	}
	// The compiled-in code cannot read a retired API version, so only scaling is known not to roll.
	if targetsOlderClusterAPI(p.old, p.new) {
		onlyScales := p.old != nil && onlyReplicasDiffer(p.old, p.new)
		if onlyScales && m.standaloneResumeReason(p).IsZero() {
			return unchanged()
		}
		return unknown(retiredVersionNote(p.new))
	}

	change := standaloneChange{new: p.new, old: p.old, observed: m.observedMachines(p.new), now: m.Now}
	change.rolloutLogic, _ = rolloutLogicOf(p.Kind)
	refusals, err := change.admit()
	if m.isAdmitted(p.new) {
		if err != nil && p.old != nil {
			return unknown(acceptedRefusalNote(p.new))
		}
		if change.refusesOnlyTheUpdate(refusals) {
			m.immutableEdits = append(m.immutableEdits, p.new)
		}
		refusals, err = nil, nil
	}
	switch {
	case err != nil:
		return refused([]engine.Refusal{{Message: err.Error()}})
	case len(refusals) > 0 || m.isObjectRefused(p.new):
		return refused(refusals)
	case p.old != nil:
		return m.compareUpdate(p, &change)
	case m.Whole || m.baseHasAllOfKind(p.new, p.Cluster):
		return unchanged() // the base would have the pool if it existed, so it is new
	}
	return unknown(model.NotEvaluated{
		ID:      "rollout-base",
		Because: p.Kind + " " + p.Name + " is not in the base",
		How:     m.adviceForMissingPool(p.new.GroupKind()),
	})
}

// adviceForMissingPool says how to learn whether a pool that the base lacks exists. It does not offer
// --base none, which would pass every change of the other pools too.
func (m *assessment) adviceForMissingPool(kind model.GroupKind) string {
	for _, refusal := range m.Base.Problems() {
		if refusal.Kind == kind {
			return refusal.How
		}
	}
	return "add the existing object to --base; if the pool is new, use --base live or --base-ref, which can show that"
}

// baseHasAllOfKind reports whether the base lists all objects of o's kind for a cluster. That is
// assumed if it has at least one.
func (m *assessment) baseHasAllOfKind(o *model.Object, cluster string) bool {
	if m.Base.Complete(o.GroupKind(), o.Namespace) {
		return true
	}
	return slices.ContainsFunc(m.Base.List(o.GroupKind(), o.Namespace), func(other *model.Object) bool { return m.clusterIndex.Of(other) == cluster })
}

// observedMachines returns the pool's existing MachineSets, or its Machines with the objects that they
// refer to.
func (m *assessment) observedMachines(o *model.Object) engine.Observed {
	owned := m.childrenByOwner[o.Reference()]
	if o.GroupKind() == model.MachineDeploymentKind {
		return engine.Observed{MachineSets: readableData(owned)}
	}

	var configs, infras []*model.Object
	for _, machine := range owned {
		configs = append(configs, m.oldStore.findReferenced(machine.Get("spec", "bootstrap", "configRef"), o.Namespace)...)
		infras = append(infras, m.oldStore.findReferenced(machine.Get("spec", "infrastructureRef"), o.Namespace)...)
	}
	return engine.Observed{Machines: readableData(owned), KubeadmConfigs: readableData(configs), InfraMachines: readableData(infras)}
}
