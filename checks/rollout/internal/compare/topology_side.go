package compare

import (
	"maps"
	"reflect"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// topologySide is the old or new side of a topology, with the objects that are generated for it.
type topologySide struct {
	store   *objectStore
	cluster *model.Object
	// blueprint is the ClusterClass with its templates, or nil if the side lacks the class.
	blueprint *blueprint
	// versionOverrides holds the versions of pools that differ from the topology's, by poolKey.String.
	versionOverrides map[string]string
	// representatives maps a pool to the equal pool that is generated in its place.
	representatives map[poolKey]poolKey
	// unpatched is true if patches could not be applied because templates are missing.
	unpatched bool

	// The remaining fields are the results of generate. generated is nil if it fails.
	generated *engine.Desired
	// assumedFields are fields that patches need and templates omit, so that the provider must fill them in.
	assumedFields []string
	refusals      []engine.Refusal
	err           error
}

func newTopologySide(store *objectStore, cluster *model.Object) topologySide {
	return topologySide{store: store, cluster: cluster, blueprint: store.blueprint(classOf(cluster)), versionOverrides: map[string]string{}}
}

// generate generates both sides. The old side reuses the work for the new side where their inputs are equal.
func (t *topology) generate() {
	defaulted := t.after.generate()
	switch {
	case t.old == nil: // there is no old side
	case !shortcut.Allowed(): // tests turn the optimizations off
		t.before.generate()
	case t.before.sameGeneratorInput(&t.after):
		t.before.generated = t.after.generated
		t.before.refusals = t.after.refusals
		t.before.assumedFields = t.after.assumedFields
		t.before.err = t.after.err
	case defaulted != nil && t.before.sameVariables(&t.after):
		t.before.generateFrom(t.before.blueprint, defaulted)
	default:
		t.before.generate()
	}
}

// generate runs the topology controller's generator for this side. It returns the defaulted Cluster, or
// nil if defaulting fails.
func (side *topologySide) generate() *engine.Defaulted {
	cluster, err := side.store.dataOrError(side.cluster)
	side.err = err
	if cluster == nil {
		return nil
	}

	b := side.blueprint
	cluster = side.withoutDuplicatePools(cluster)
	if b == nil {
		// The class is unknown, so generate from a made-up class with empty templates, which Bare returns.
		bare, class, err := engine.Bare(cluster)
		side.err = err
		if err != nil {
			return nil
		}
		b = &blueprint{}
		b.Blueprint, b.err = engine.NewBlueprint(class, engine.Nothing)
		cluster = bare
	}

	side.err = b.err
	if side.err != nil {
		return nil
	}

	defaulted, refusals, err := b.Default(cluster)
	if defaulted == nil {
		side.generated = nil
		side.refusals = refusals
		side.err = err
		return nil
	}

	side.generateFrom(b, defaulted)
	return defaulted
}

func (side *topologySide) generateFrom(b *blueprint, cluster *engine.Defaulted) {
	class := b.Blueprint
	if side.unpatched {
		class = class.Unpatched()
	}
	side.refusals = nil
	side.generated, side.assumedFields, side.err = class.GenerateFromManifests(cluster, side.versionOverrides)
}

func (side *topologySide) generatedPool(key poolKey) (engine.Made, bool) {
	if side.generated == nil {
		return engine.Made{}, false
	}
	if key.isControlPlane() {
		return side.generated.ControlPlane, true
	}
	if representative, ok := side.representatives[key]; ok {
		key = representative
	}

	pools := side.generated.MachinePools
	if key.kind == MachineDeploymentKind.Kind {
		pools = side.generated.MachineDeployments
	}

	generated, ok := pools[key.pool]
	return generated, ok
}

// isFullyGenerated reports whether the old or new side of a topology was generated with all templates
// and patches of its class (the blueprint). It is true for a side without a Cluster.
func (side *topologySide) isFullyGenerated() bool {
	if side.cluster == nil {
		return true
	}

	b := side.blueprint
	if !b.isReadable() || len(b.Missing) > 0 {
		return false
	}
	return !b.External && !side.unpatched
}

func (side *topologySide) failsForMissingTemplates() bool {
	if side.err == nil || side.blueprint == nil {
		return false
	}
	return side.blueprint.err == nil && len(side.blueprint.Missing) > 0
}

// sameGeneratorInput reports whether the old and the new side have the same class, versions and Cluster.
func (side *topologySide) sameGeneratorInput(other *topologySide) bool {
	a, b := side.blueprint, other.blueprint
	bothLoaded := a != nil && b != nil && a.err == nil && b.err == nil
	sameClass := a == b || bothLoaded && a.compare(b).sameContent
	if !sameClass || !maps.Equal(side.versionOverrides, other.versionOverrides) {
		return false
	}
	return isIdentical(side.cluster, other.cluster) || reflect.DeepEqual(side.store.data(side.cluster), other.store.data(other.cluster))
}

// sameVariables reports whether the Cluster gets the same defaults on two sides.
func (side *topologySide) sameVariables(other *topologySide) bool {
	a, b := side.blueprint, other.blueprint
	if a == nil || b == nil || a.err != nil || b.err != nil {
		return false
	}
	return a.compare(b).sameVariables && isIdentical(side.cluster, other.cluster)
}

// workerClass is the part of the ClusterClass that an entry names. It is absent for a control plane.
func (side *topologySide) workerClass(kind string, entry model.Value) model.Value {
	if side.blueprint == nil {
		return model.Value{}
	}
	for _, workerKind := range workerKinds {
		if workerKind.kind.Kind == kind {
			return NamedItem(side.blueprint.class.Find("spec", "workers", workerKind.listField), entry.Find("class").Text())
		}
	}
	return model.Value{}
}
