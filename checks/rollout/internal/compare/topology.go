package compare

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// topology is a Cluster with spec.topology in the base (the old state) and the input (the new state).
// It generates the Cluster's objects for both sides and compares them to give each pool a verdict:
// whether it rolls (its machines are replaced).
type topology struct {
	*assessment
	// new is the Cluster in the input, or the existing Cluster if only its class changes. old is nil if
	// there was no topology.
	new, old *model.Object
	// oldCluster is the Cluster in the base even if it has no topology. It is nil for a new Cluster.
	oldCluster *model.Object
	// representative, if set, is an equal Cluster whose verdicts this one copies.
	representative *topology
	before, after  topologySide
	// runningVersions are the versions of the pools before the change.
	runningVersions map[poolKey]string
	// deferralEnded marks pools whose upgrade is no longer deferred, and whose real version is unknown.
	deferralEnded map[poolKey]bool
	// deferredAndBehind says whether a pool with a deferred upgrade runs an older version than the
	// topology. The controller applies no change to such a pool.
	deferredAndBehind map[poolKey]Answer
	pools             []*pool
	// refusals and applyOrder are the result of admission for the Cluster.
	refusals          []engine.Refusal
	applyOrder        *ApplyOrder
	revertedEdits     []revertedEdit
	revertedEditsDone bool
	// brokenPatch is the error of a ClusterClass patch that is certain to fail because of the change.
	brokenPatch error
	// unknownFields caches the unknown fields of the Cluster on both sides.
	unknownFields map[*model.Object]unknownFieldValues
}

// topologySide is the old or new side of a topology, with the objects that are generated for it.
type topologySide struct {
	*objectStore
	cluster *model.Object
	// blueprint is the ClusterClass with its templates, or nil if the side lacks the class.
	blueprint *blueprint
	// versionOverrides holds the versions of pools that differ from the topology's, by poolKey.String.
	versionOverrides map[string]string
	// representatives maps a pool to the equal pool that is generated in its place.
	representatives map[poolKey]poolKey
	// unpatched is true if patches could not be applied because templates are missing.
	unpatched bool

	generated *engine.Desired
	// assumedFields are fields that patches need and templates omit, so that the provider must fill them in.
	assumedFields []string
	refusals      []engine.Refusal
	err           error
}

func hasTopology(o *model.Object) bool { return o != nil && o.Get("spec", "topology").Exists() }

func (t *topology) isNewCluster() bool { return t.oldCluster == nil }

// isClusterInInput reports whether the input has the Cluster. If not, new is the object of the base.
func (t *topology) isClusterInInput() bool { return t.new != t.old }

func (m *assessment) newTopology(c, old *model.Object) *topology {
	t := &topology{assessment: m, new: c, oldCluster: old}
	t.after = topologySide{objectStore: m.newStore, cluster: c, blueprint: m.newStore.blueprint(classOf(c)), versionOverrides: map[string]string{}}
	if hasTopology(old) {
		t.old = old
		t.before = topologySide{objectStore: m.oldStore, cluster: old, blueprint: m.oldStore.blueprint(classOf(old)), versionOverrides: map[string]string{}}
	}
	return t
}

// evaluate gives a verdict to the control plane and each worker pool.
func (t *topology) evaluate() {
	// For an existing Cluster, the caller has already resolved the versions.
	if t.isNewCluster() {
		t.resolveVersions()
	}
	if note, incomparable := t.incomparableNote(); incomparable {
		t.markAllUnknown(note)
		return
	}
	if t.movesToMissingClass() {
		class := classOf(t.new)
		t.markAllUnknown(model.NotEvaluated{
			ID: "class-missing", Because: "ClusterClass " + class.namespace + "/" + class.name + ", to which the Cluster moves, is in neither the input nor the base",
			How: "correct the name of the ClusterClass, add the ClusterClass and its templates to the input, or use --base live",
		})
		return
	}

	if note, unsupported := t.unsupportedNote(); unsupported {
		t.decideWithoutGenerating(note)
		return
	}

	t.findDuplicatePools()
	t.generate()
	// Patches fail on missing templates, so try again without patches.
	if t.old != nil && t.failsForMissingTemplates() {
		t.before.unpatched = true
		t.after.unpatched = true
		t.generate()
	}
	t.brokenPatch = t.findBrokenPatch()

	if t.isClusterInInput() {
		t.refusals, t.applyOrder = t.admitCluster(t.new, t.oldCluster)
		t.refusals = lists.Distinct(append(t.refusals, t.after.refusals...)) // both validate the variables
	}

	t.addPools()
	decided := map[poolKey]*pool{}
	for _, p := range t.pools {
		if key, isDuplicate := t.after.representatives[p.key]; isDuplicate && t.canShareVerdict(decided[key]) {
			p.copyVerdict(decided[key])
			continue
		}
		p.setOutcome(t.poolOutcome(p))
		decided[p.key] = p
	}

	t.readNewMachines()
	t.addRemovedPools()

	// Release the memory.
	t.before.generated = nil
	t.after.generated = nil
	t.revertedEdits = nil
	t.before.representatives = nil
	t.after.representatives = nil
	t.unknownFields = nil
	t.runningVersions = nil
}

// movesToMissingClass reports whether the Cluster leaves a known class for one that neither side has.
func (t *topology) movesToMissingClass() bool {
	if t.old == nil || t.before.blueprint == nil {
		return false
	}
	return t.after.blueprint == nil && classOf(t.old) != classOf(t.new)
}

func (t *topology) failsForMissingTemplates() bool {
	return t.before.failsForMissingTemplates() || t.after.failsForMissingTemplates()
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

func (side *topologySide) failsForMissingTemplates() bool {
	if side.err == nil || side.blueprint == nil {
		return false
	}
	return side.blueprint.err == nil && len(side.blueprint.Missing) > 0
}

// incomparableNote returns a note if the Cluster, its class or a template has an unresolved value or an
// ambiguous definition.
func (t *topology) incomparableNote() (model.NotEvaluated, bool) {
	if note, incomparable := model.WhyIncomparable(withPlaceholderVersions(t.old, t.new)); incomparable {
		return note, true
	}
	if note, ambiguous := t.ambiguityNote(t.new); ambiguous {
		return note, true
	}

	for _, v := range []*topologySide{&t.before, &t.after} {
		if v.blueprint == nil {
			continue
		}
		if note, ambiguous := t.ambiguityNote(v.blueprint.classAndTemplates...); ambiguous {
			return note, true
		}

		for _, o := range v.blueprint.classAndTemplates {
			old := t.assessment.oldStore.find(o.GroupKind(), o.Namespace, o.Name)
			changed := t.assessment.newStore.find(o.GroupKind(), o.Namespace, o.Name)
			if note, incomparable := model.WhyIncomparable(withPlaceholderVersions(old, changed)); incomparable {
				return note, true
			}
		}
	}
	return model.NotEvaluated{}, false
}

// markAllUnknown makes every verdict unknown, unless the topology is new and so cannot roll.
func (t *topology) markAllUnknown(note model.NotEvaluated) {
	t.addPools()
	for _, p := range t.pools {
		if t.old == nil {
			p.setOutcome(unchanged())
		} else {
			p.setOutcome(unknown(note))
		}
	}
}

// generate runs the topology controller's generator for this side. It returns the defaulted Cluster, or
// nil if defaulting fails.
func (side *topologySide) generate() *engine.Defaulted {
	cluster, err := side.dataOrError(side.cluster)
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

func workerEntries(c *model.Object) map[poolKey]model.Value {
	out := map[poolKey]model.Value{}
	for _, workerKind := range workerKinds {
		for _, e := range c.Get("spec", "topology", "workers", workerKind.listField).Items() {
			out[poolKey{workerKind.kind.Kind, e.Get("name").Text()}] = e
		}
	}
	return out
}

// poolKey identifies an entry of a topology. The zero value is the control plane.
type poolKey struct{ kind, pool string }

func (k poolKey) isControlPlane() bool { return k.pool == "" }

// workerKinds are the kinds of worker pools, with their field in spec.topology.workers and the label
// that holds an entry's name.
var workerKinds = []struct {
	kind                 model.GroupKind
	listField, nameLabel string
}{
	{MachineDeploymentKind, "machineDeployments", wellknown.TopologyDeploymentNameLabel},
	{MachinePoolKind, "machinePools", wellknown.TopologyPoolNameLabel},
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

// addPools adds the pools of the new Cluster without verdicts, the control plane first.
func (t *topology) addPools() {
	spec := t.new.Get("spec", "topology")
	controlPlane := t.addEntryPool(poolKey{}, spec.Get("controlPlane"), t.observedControlPlane())
	controlPlane.Kind = KubeadmControlPlaneKind.Kind
	if generated, ok := t.after.generatedPool(poolKey{}); ok && t.after.blueprint != nil {
		controlPlane.Kind, _ = generated.Object["kind"].(string)
		if !controlPlane.providerDescription(generated).HasMachines() {
			controlPlane.Machines = new(int)
			controlPlane.Hosted = true
		}
	} else if controlPlane.observed != nil {
		controlPlane.Kind = controlPlane.observed.Kind
		controlPlane.Hosted = !hasMachines(controlPlane.observed)
	}

	for _, workerKind := range workerKinds {
		for _, e := range spec.Get("workers", workerKind.listField).Items() {
			key := poolKey{workerKind.kind.Kind, e.Get("name").Text()}
			t.addEntryPool(key, e, t.observedPools[clusterPoolKey{t.new.Namespace, t.new.Name, key}])
		}
	}
}

func (t *topology) addEntryPool(key poolKey, entry model.Value, observed *model.Object) *pool {
	p := &pool{new: t.new, old: t.old, topology: t, key: key, entry: entry, observed: observed, Rollout: Rollout{
		Kind: key.kind, Namespace: t.new.Namespace, Cluster: t.new.Name, Pool: key.pool, Because: []Cause{},
	}}
	if observed != nil {
		p.Name = observed.Name
	}
	p.Machines = entryReplicas(entry, observed)
	p.Most = poolspec.SizeIn(entry).AutoscalerMaximum()
	p.index = len(t.pools)
	t.pools = append(t.pools, p)
	return p
}

// entryReplicas returns the replicas of an entry, or else those of the observed pool, which an
// autoscaler manages.
func entryReplicas(entry model.Value, observed *model.Object) *int {
	if replicas := poolspec.SizeIn(entry).Replicas.Count(); replicas != nil || observed == nil {
		return replicas
	}
	return poolspec.SizeOf(observed).Replicas.Count()
}

// observedControlPlane returns the Cluster's control plane object in the base, or nil.
func (t *topology) observedControlPlane() *model.Object {
	for _, c := range []*model.Object{t.old, t.new} {
		if c == nil {
			continue
		}
		ref := c.Get("spec", "controlPlaneRef")
		if o, ok := t.Base.Get(model.RefKind(ref), c.Namespace, ref.Get("name").Text()); ok {
			return o
		}
	}
	return nil
}

// isRefused reports whether the change is refused as a whole.
func (t *topology) isRefused() bool {
	if len(t.refusals)+len(t.after.refusals) > 0 || t.brokenPatch != nil || t.isClassRefused(classOf(t.new)) {
		return true
	}
	return t.Refused != nil && t.Refused(t.new)
}
