package compare

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// addPoolsWithoutVerdict adds the pools that are only in the base (the old state), but whose future
// machines the change affects.
//
// The input may be a single KubeadmConfigTemplate with a new kubelet flag. The MachineDeployments that
// use it do not roll, but their next machine gets the flag, so the rules about new machines must see them.
// A controller release that drops Kubernetes versions affects all pools in the same way.
func (m *assessment) addPoolsWithoutVerdict() {
	affectsAllPools := m.dropsKubernetesVersions()
	evaluated := map[*model.Object]bool{}
	for _, p := range m.pools {
		evaluated[p.new] = true
	}

	for _, gk := range []model.GroupKind{model.KubeadmControlPlaneKind, model.MachineDeploymentKind, model.MachinePoolKind} {
		for _, o := range m.Base.List(gk, "") {
			if evaluated[o] || m.isInInput(o) {
				continue
			}
			if m.isGenerated(o) || !m.Selects(o) {
				continue // It belongs to a topology, or the user's filters leave it out.
			}

			partInInput := m.isInInput(m.newStore.bootstrapConfigOf(o)) || m.isInInput(m.newStore.infrastructureOf(o))
			if affectsAllPools || partInInput {
				p := m.newStandalonePool(o)
				m.readNewMachines(p)
				m.poolsWithoutVerdict = append(m.poolsWithoutVerdict, p)
			}
		}
	}

	// A controller that drops Kubernetes versions also affects the topologies that the input lacks.
	if !affectsAllPools {
		return
	}

	for _, c := range m.Base.List(model.ClusterKind, "") {
		if evaluated[c] || m.isInInput(c) {
			continue
		}
		if hasTopology(c) && m.Selects(c) {
			t := m.uneditedTopology(c)
			t.resolveVersions()
			t.evaluate()
			m.poolsWithoutVerdict = append(m.poolsWithoutVerdict, t.pools...)
		}
	}
}

// dropsKubernetesVersions reports whether the change installs a controller release that no longer
// supports some Kubernetes versions.
func (m *assessment) dropsKubernetesVersions() bool {
	for _, row := range provider.Incompatibilities() {
		controllerBlocksAllMachines := row.Controller != "" && row.FailingStage == provider.EveryMachine
		if !controllerBlocksAllMachines {
			continue
		}
		before, after := m.controllerRelease(row.Controller)
		if row.CoversRelease(after.Version) && !row.CoversRelease(before.Version) {
			return true
		}
	}
	return false
}

func (m *assessment) controllerRelease(name string) (before, after install.ProviderRelease) {
	return install.ReleaseOf(name, m.Base), install.ReleaseOf(name, m.New, m.Base)
}

// isInInput reports whether the input has an object of the same kind and name as o, which may be nil.
func (m *assessment) isInInput(o *model.Object) bool {
	if o == nil {
		return false
	}
	return m.New.Find(o.Reference()) != nil
}

// addAffectedMachinePools evaluates the MachinePools that are only in the base (the old state), if the
// input has an object that they depend on.
func (m *assessment) addAffectedMachinePools() {
	for _, o := range m.Base.List(model.MachinePoolKind, "") {
		if m.isInInput(o) || m.isGenerated(o) {
			continue
		}

		ref := o.Get(InfrastructurePath...)
		infra, infraInInput := m.New.Get(model.RefKind(ref), o.Namespace, ref.Get("name").Text())
		poolOrInfraIsSelected := m.Selects(o) || (infra != nil && m.Selects(infra))
		if !poolOrInfraIsSelected {
			continue
		}
		if infraInInput || m.editsPoolDependency(o) {
			m.addPool(m.evaluateStandalone(o))
		}
	}
}

// editsPoolDependency reports whether the change edits the cluster settings that a MachinePool
// inherits, the variables of its module, or a bootstrap configuration or user data whose edits replace its machines.
func (m *assessment) editsPoolDependency(o *model.Object) bool {
	if isEdited(m.clusterSettings(m.oldStore, o), m.clusterSettings(m.newStore, o)) || len(m.userDataEdits(o))+len(m.variableEdits(o)) > 0 {
		return true
	}
	editsConfig := isEdited(m.oldStore.resolve(o, bootstrapPath...), m.newStore.resolve(o, bootstrapPath...))
	return editsConfig && m.followsBootstrapConfig(o)
}

// followsBootstrapConfig reports whether editing a pool's bootstrap configuration replaces its machines.
func (m *assessment) followsBootstrapConfig(pool *model.Object) bool {
	if pool.Kind != model.MachinePoolKind.Kind {
		return false
	}
	infra := m.newStore.resolve(pool, InfrastructurePath...)
	return providerOf(pool).FollowsBootstrapConfig(m.newStore.data(infra))
}
