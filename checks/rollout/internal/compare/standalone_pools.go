package compare

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// addStandalonePools evaluates the pools that no topology generates. An edit of a generated pool rolls
// nothing, because the topology controller reverts it.
func (m *assessment) addStandalonePools() {
	evaluatedClusters := map[model.Reference]bool{}
	for _, t := range m.topologies {
		evaluatedClusters[model.Reference{GroupKind: model.ClusterKind, Namespace: t.new.Namespace, Name: t.new.Name}] = true
	}

	for _, gk := range m.New.Kinds() {
		if !m.isPoolKind(gk) {
			continue
		}

		for _, o := range m.New.List(gk, "") {
			if !m.Selects(o) {
				continue
			}
			if m.isGenerated(o) {
				m.addGeneratedPool(o, evaluatedClusters)
			} else {
				m.addPool(m.evaluateStandalone(o))
			}
		}
	}
}

// addGeneratedPool handles a pool of the input that a topology generates. The report normally lists it
// with its Cluster. If that Cluster was not evaluated, it is listed here as unchanged.
func (m *assessment) addGeneratedPool(o *model.Object, evaluatedClusters map[model.Reference]bool) {
	if _, exists := m.Base.Get(o.GroupKind(), o.Namespace, o.Name); exists {
		m.generatedInInput = append(m.generatedInInput, o) // rules check it for edits that will be reverted
	}

	cluster := model.Reference{GroupKind: model.ClusterKind, Namespace: o.Namespace, Name: m.clusterIndex.Of(o)}
	if !evaluatedClusters[cluster] {
		p := m.newStandalonePool(o)
		p.setOutcome(unchanged())
		m.addPool(p)
	}
}

func (m *assessment) addPool(p *pool) {
	if !m.isGenerated(p.new) {
		m.readNewMachines(p) // for the rules that check whether a new machine would start
	}
	m.pools = append(m.pools, p)
	m.standalonePools = append(m.standalonePools, p)
	m.refuse(p.new, p.refusals...)
}

// isPoolKind reports whether objects of a kind are pools of workers, or control planes.
func (m *assessment) isPoolKind(gk model.GroupKind) bool {
	isWorker := gk == model.MachineDeploymentKind || gk == model.MachinePoolKind
	return isWorker || m.isControlPlaneKind(gk)
}

// isControlPlaneKind reports whether a kind is named like a control plane, or a Cluster refers to it as one.
func (m *assessment) isControlPlaneKind(gk model.GroupKind) bool {
	hasControlPlaneName := IsRelevantKind(gk) && kinds.NamedLikeControlPlane(gk.Kind)
	return hasControlPlaneName || m.clusterIndex.Controls(gk)
}

func (m *assessment) newStandalonePool(o *model.Object) *pool {
	p := &pool{new: o, Rollout: Rollout{
		Group: o.Group(), Kind: o.Kind, Namespace: o.Namespace, Name: o.Name, Cluster: m.clusterIndex.Of(o), Because: []Cause{},
	}}
	// An old object with duplicate YAML keys is ambiguous, so it is not compared.
	if old, ok := m.Base.Get(o.GroupKind(), o.Namespace, o.Name); ok && len(old.Duplicates) == 0 {
		p.old = old
	}
	p.Machines = DesiredMachines(o, p.old)
	p.Most = poolspec.SizeOf(o).AutoscalerMaximum()
	return p
}

// isGenerated reports whether a topology generates the object, so that an edit of it is reverted. The
// owned label is not enough, because anybody can write it into a manifest.
func (m *assessment) isGenerated(o *model.Object) bool {
	// The label of the existing object counts, since the change may add or remove it.
	labelled, exists := m.Base.Get(o.GroupKind(), o.Namespace, o.Name)
	if !exists {
		labelled = o
	}

	_, owned := labelled.Label(wellknown.TopologyOwnedLabel)
	for _, s := range []*model.Snapshot{m.New, m.Base} {
		if c, ok := s.Get(model.ClusterKind, o.Namespace, m.clusterIndex.Of(o)); ok {
			// Users may add their own worker pools to any Cluster, but not a control plane.
			ofTopology := owned || m.isControlPlaneKind(o.GroupKind())
			return ofTopology && c.Get("spec", "topology").Exists()
		}
	}
	return false
}
