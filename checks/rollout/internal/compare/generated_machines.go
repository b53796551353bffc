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
func (b *machineSpecBuilder) machineSpec(key poolKey) *MachineSpec {
	if representative, ok := b.state.representatives[key]; ok {
		key = representative
	}
	if b.specs[key] == nil {
		b.specs[key] = b.read(key)
	}
	return b.specs[key]
}

func (b *machineSpecBuilder) read(key poolKey) *MachineSpec {
	generated, ok := b.state.generatedPool(key)
	if !ok {
		return &noMachine
	}

	s := &MachineSpec{Version: version.ParseOrZero(b.state.version(key)), IncompleteClass: !b.state.isFullyGenerated()}
	if !b.state.hasClass() { // the class is unknown, so the generated objects are placeholders
		return s
	}
	if b.copiesNames { // a pool that shares the spec must put its own names in place of these
		s.names = &poolNames{cluster: b.state.cluster.Name, pool: key.pool}
	}

	s.Owner = b.part(generated.Object, perPoolFields...)
	s.Cluster = b.clusterSettings()
	s.Bootstrap = s.Owner // a control plane holds its own bootstrap configuration
	for path, template := range generated.Templates {
		if path == bootstrapRef {
			s.Bootstrap = b.part(template)
		} else {
			s.Infrastructure = b.part(template)
		}
	}
	return s
}

// clusterSettings is the managed control plane, or else the infrastructure of the Cluster.
func (b *machineSpecBuilder) clusterSettings() Part {
	controlPlane := b.state.generated.ControlPlane
	if _, kind := provider.GroupKind(controlPlane.Object); provider.IsManaged(kind) {
		return b.part(controlPlane.Object)
	}
	return b.part(controlPlane.Cluster)
}

// part wraps a generated object for a MachineSpec, without some fields. Equal settings are stored once.
func (b *machineSpecBuilder) part(o engine.Object, without ...string) Part {
	p := b.sharedSettings.part(o, without...)
	if b.state.unpatched { // without the patches, the settings would be wrong
		p.settings = nil
	}
	return p
}

// bootstrapRef is the key of the bootstrap configuration among the templates of a generated pool.
var bootstrapRef = strings.Join(bootstrapPath, ".")
