package compare

import (
	"maps"
	"reflect"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// topologyState is a Cluster and its ClusterClass before or after the change, with the objects that the
// topology controller generates from them.
type topologyState struct {
	store   *objectStore
	cluster *model.Object
	// blueprint is the ClusterClass with its templates, or nil if the class is missing.
	blueprint *blueprint
	// versionOverrides holds the versions of pools that differ from the topology's, by poolKey.String.
	versionOverrides map[string]string
	// representatives saves time: of several equal pools, only one is generated. It maps the others to that one.
	representatives map[poolKey]poolKey
	// unpatched is true if patches could not be applied because templates are missing.
	unpatched bool

	// The remaining fields are the results of generate. generated is nil if it fails.
	generated *engine.Desired
	// assumedFields are patched by the class, but absent from its templates. The provider is assumed to default them.
	assumedFields []string
	refusals      []engine.Refusal
	err           error
}

func newTopologyState(store *objectStore, cluster *model.Object) topologyState {
	return topologyState{store: store, cluster: cluster, blueprint: store.blueprint(classOf(cluster)), versionOverrides: map[string]string{}}
}

func (state *topologyState) hasClass() bool { return state.blueprint != nil }

// generate generates the new state, and then the old one. That is slow, so the old state reuses what is equal.
func (t *topology) generate() {
	defaulted := t.after.generate()
	switch {
	case !t.hadTopology(): // there is no old state
	case !shortcut.Allowed(): // tests turn the optimizations off
		t.before.generate()
	case t.before.sameGeneratorInput(&t.after):
		t.before.generated = t.after.generated
		t.before.refusals = t.after.refusals
		t.before.assumedFields = t.after.assumedFields
		t.before.err = t.after.err
	case defaulted != nil && t.before.sameVariables(&t.after): // the defaulted Cluster can be reused
		t.before.generateFrom(t.before.blueprint, defaulted)
	default:
		t.before.generate()
	}
}

// generate runs the topology controller's generator, and stores its results or its error in the state. It
// returns the Cluster with the defaults of its variables, or nil if it did not get that far.
func (state *topologyState) generate() *engine.Defaulted {
	cluster, err := state.store.dataOrError(state.cluster)
	state.err = err
	if cluster == nil {
		return nil
	}

	b := state.blueprint
	cluster = state.withoutDuplicatePools(cluster)
	if !state.hasClass() {
		cluster, b, err = withPlaceholderClass(cluster)
		if err != nil {
			state.err = err
			return nil
		}
	}
	if b.err != nil {
		state.err = b.err
		return nil
	}

	defaulted, refusals, err := b.Default(cluster)
	if defaulted == nil {
		state.generated = nil
		state.refusals = refusals
		state.err = err
		return nil
	}

	state.generateFrom(b, defaulted)
	return defaulted
}

func (state *topologyState) generateFrom(b *blueprint, cluster *engine.Defaulted) {
	class := b.Blueprint
	if state.unpatched {
		class = class.Unpatched()
	}
	state.refusals = nil
	state.generated, state.assumedFields, state.err = class.GenerateFromManifests(cluster, state.versionOverrides)
}

// withPlaceholderClass pairs a Cluster whose class is missing with a made-up class of empty templates.
// The generated pools still show what the Cluster itself decides, such as their version.
func withPlaceholderClass(cluster engine.Object) (engine.Object, *blueprint, error) {
	bareCluster, class, err := engine.Bare(cluster)
	if err != nil {
		return nil, nil, err
	}
	b := &blueprint{}
	b.Blueprint, b.err = engine.NewBlueprint(class, engine.Nothing)
	return bareCluster, b, nil
}

func (state *topologyState) generatedPool(key poolKey) (engine.Made, bool) {
	if state.generated == nil {
		return engine.Made{}, false
	}
	if key.isControlPlane() {
		return state.generated.ControlPlane, true
	}
	if representative, ok := state.representatives[key]; ok {
		key = representative
	}

	pools := state.generated.MachinePools
	if key.kind == model.MachineDeploymentKind.Kind {
		pools = state.generated.MachineDeployments
	}

	generated, ok := pools[key.pool]
	return generated, ok
}

// isFullyGenerated reports whether the objects were generated with all templates
// and patches of the class. It is true if there is no Cluster, and so nothing to generate.
func (state *topologyState) isFullyGenerated() bool {
	if state.cluster == nil {
		return true
	}

	b := state.blueprint
	if !b.isReadable() {
		return false
	}
	lacksTemplates := len(b.Missing) > 0
	lacksPatches := b.External || state.unpatched // External patches need an extension, which cannot be called.
	return !lacksTemplates && !lacksPatches
}

func (state *topologyState) failsForMissingTemplates() bool {
	if state.err == nil || !state.hasClass() {
		return false
	}
	return state.blueprint.err == nil && len(state.blueprint.Missing) > 0
}

// sameGeneratorInput reports whether the old and the new state have the same class, versions and Cluster.
func (state *topologyState) sameGeneratorInput(other *topologyState) bool {
	a, b := state.blueprint, other.blueprint
	bothLoaded := a != nil && b != nil && a.err == nil && b.err == nil
	sameClass := a == b || bothLoaded && a.compare(b).sameContent
	if !sameClass || !maps.Equal(state.versionOverrides, other.versionOverrides) {
		return false
	}
	return isIdentical(state.cluster, other.cluster) || reflect.DeepEqual(state.store.data(state.cluster), other.store.data(other.cluster))
}

// sameVariables reports whether the Cluster gets the same defaults in two states.
func (state *topologyState) sameVariables(other *topologyState) bool {
	a, b := state.blueprint, other.blueprint
	if a == nil || b == nil || a.err != nil || b.err != nil {
		return false
	}
	return a.compare(b).sameVariables && isIdentical(state.cluster, other.cluster)
}

// workerClass returns the class of an entry in spec.topology.workers. It is absent for a control plane.
func (state *topologyState) workerClass(kind string, entry model.Value) model.Value {
	if !state.hasClass() {
		return model.Value{}
	}
	for _, workerKind := range model.WorkerLists {
		if workerKind.Kind.Kind == kind {
			return NamedItem(state.blueprint.class.Find("spec", "workers", workerKind.Field), entry.Find("class").Text())
		}
	}
	return model.Value{}
}
