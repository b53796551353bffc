package compare

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// machineSpecBuilder picks, from the objects that a ClusterClass has generated for one Cluster, those that a
// pool's machines are made from. Of pools that differ only in their names, one representative is
// generated, and the others share its MachineSpec.
type machineSpecBuilder struct {
	state          *topologyState
	sharedSettings *settingsStore
	// copiesNames is true if patches write the name of the Cluster or of a pool.
	copiesNames bool
	// specs caches the results.
	specs map[poolKey]*MachineSpec
}

func (t *topology) machineSpecBuilder(state *topologyState) *machineSpecBuilder {
	copiesNames := state.hasClass() && state.blueprint.builtinUsage.writesName
	return &machineSpecBuilder{state: state, sharedSettings: &t.assessment.sharedSettings, copiesNames: copiesNames, specs: map[poolKey]*MachineSpec{}}
}

// machineSpec returns an empty spec if the pool was not generated.
func (r *machineSpecBuilder) machineSpec(key poolKey) *MachineSpec {
	if representative, ok := r.state.representatives[key]; ok {
		key = representative
	}
	if r.specs[key] == nil {
		r.specs[key] = r.read(key)
	}
	return r.specs[key]
}

func (r *machineSpecBuilder) read(key poolKey) *MachineSpec {
	generated, ok := r.state.generatedPool(key)
	if !ok {
		return &noMachine
	}

	s := &MachineSpec{Version: version.ParseOrZero(r.state.version(key)), IncompleteClass: !r.state.isFullyGenerated()}
	if !r.state.hasClass() { // the class is unknown, so the generated objects are placeholders
		return s
	}
	if r.copiesNames { // a pool that shares the spec must put its own names in place of these
		s.names = &poolNames{cluster: r.state.cluster.Name, pool: key.pool}
	}

	s.Owner = r.part(generated.Object, perPoolFields...)
	s.Cluster = r.clusterSettings()
	s.Bootstrap = s.Owner // a control plane holds its own bootstrap configuration
	for path, template := range generated.Templates {
		if path == bootstrapRef {
			s.Bootstrap = r.part(template)
		} else {
			s.Infrastructure = r.part(template)
		}
	}
	return s
}

// clusterSettings is the managed control plane, or else the infrastructure of the Cluster.
func (r *machineSpecBuilder) clusterSettings() Part {
	controlPlane := r.state.generated.ControlPlane
	if _, kind := provider.GroupKind(controlPlane.Object); provider.IsManaged(kind) {
		return r.part(controlPlane.Object)
	}
	return r.part(controlPlane.Cluster)
}

// part wraps a generated object for a MachineSpec, without some fields. Equal settings are stored once.
func (r *machineSpecBuilder) part(o engine.Object, without ...string) Part {
	p := r.sharedSettings.part(o, without...)
	if r.state.unpatched { // without the patches, the settings would be wrong
		p.settings = nil
	}
	return p
}

// bootstrapRef is the key of the bootstrap configuration among the templates of a generated pool.
var bootstrapRef = strings.Join(bootstrapPath, ".")
