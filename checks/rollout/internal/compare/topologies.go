package compare

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// addTopologies evaluates every Cluster with spec.topology that the change reaches: those in the new
// manifests, and existing ones whose ClusterClass or templates are edited. Other Clusters are only admitted.
func (m *assessment) addTopologies() {
	for _, c := range m.New.List(model.ClusterKind, "") {
		old, _ := m.Base.Get(model.ClusterKind, c.Namespace, c.Name)
		if !m.shouldCheck(c) {
			continue
		}
		if hasTopology(c) {
			m.topologies = append(m.topologies, m.newTopology(c, old))
			continue
		}

		refusals, _ := m.admitCluster(c, old)
		m.refuse(c, refusals...)
	}

	for _, c := range m.Base.List(model.ClusterKind, "") {
		if _, inInput := m.New.Get(model.ClusterKind, c.Namespace, c.Name); inInput {
			continue
		}
		if !hasTopology(c) || !m.shouldCheck(c) {
			continue
		}
		if t := m.uneditedTopology(c); !m.isClassUnchanged(t) {
			m.topologies = append(m.topologies, t)
		}
	}

	m.evaluateTopologies()
	for _, t := range m.topologies {
		m.pools = append(m.pools, t.effectiveTopology().pools...)
		m.refuse(t.new, t.refusals...)
		if t.applyOrder != nil {
			m.applyOrders = append(m.applyOrders, *t.applyOrder)
		}
	}
}

// effectiveTopology returns the topology whose verdicts are reported, which is normally t.
//
// One change may edit both a ClusterClass and a Cluster, and admission may refuse only the Cluster. The
// new class then still reaches the stored Cluster and can roll it, so that combination is evaluated.
func (t *topology) effectiveTopology() *topology {
	if !t.isUpdate() || !t.isRefused() {
		return t
	}
	if t.assessment.isClassRefused(classOf(t.old)) {
		return t
	}

	unedited := t.assessment.uneditedTopology(t.old)
	if t.assessment.isClassUnchanged(unedited) {
		return t
	}

	unedited.resolveVersions()
	unedited.evaluate()
	for _, p := range unedited.pools {
		p.Beside = true // marks a verdict that is reported beside the refusal of the Cluster
	}
	return unedited
}
