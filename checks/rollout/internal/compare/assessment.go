package compare

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
)

// assessment compares the base (the old state) with the input (the new state). It holds the verdict for
// each pool (control plane or group of workers): whether its machines are replaced ("it rolls"). An
// object is "observed" if the base has it, and "generated" if a Cluster's topology produces it.
type assessment struct {
	Input
	oldStore, newStore *objectStore
	topologies         []*topology
	// duplicateClusters are new Clusters that reuse the verdicts of an equal Cluster.
	duplicateClusters   []duplicateCluster
	classUnchangedCache map[className]bool
	// pools are all pools with a verdict. standalonePools are those that no topology generates.
	pools, standalonePools []*pool
	// poolsWithoutVerdict are pools that the input lacks, but whose future machines the change affects.
	poolsWithoutVerdict []*pool
	// noBase is true if no base was given. Base is then empty.
	noBase           bool
	refusals         []Refusal
	refusedDeletions []Refusal
	applyOrders      []ApplyOrder
	// maybeRefusedTemplates have edits that only some releases or defaults of their provider accept.
	maybeRefusedTemplates []*model.Object
	// generatedInInput are objects of the input that already exist and that a topology owns.
	generatedInInput []*model.Object
	clusterIndex     model.Clusters
	// childrenByOwner indexes the observed MachineSets and Machines.
	childrenByOwner map[model.Reference][]*model.Object
	// otherDefinitions maps an object that is defined several times to its other definitions.
	otherDefinitions map[*model.Object][]*model.Object
	// observedPools are the worker pools in the base that topologies generated.
	observedPools map[clusterPoolKey]*model.Object
	// classInputsCache holds the results of classInputs, by the new and the old class.
	classInputsCache map[[2]className][]model.Reference
	// sharedSettings stores equal specs of generated objects only once.
	sharedSettings    settingsStore
	fingerprintBuffer []byte
	// fieldNames caches the known fields of API types. Topologies run concurrently and must not use it.
	fieldNames FieldNames
}

// duplicateCluster is a new Cluster, with the sorted pools of the equal Cluster that was evaluated in
// its place.
type duplicateCluster struct {
	*model.Object
	pools []*pool
}

type clusterPoolKey struct {
	namespace, cluster string
	poolKey
}

// newAssessment runs the whole comparison.
func newAssessment(in Input) *assessment {
	noBase := in.Base == nil
	if noBase {
		in.Base = model.NewBuilder().Snapshot()
		in.Whole = true // an object that the base lacks does not exist
	}

	in.Base = withoutServerDefaults(in.Base, in.New)
	m := &assessment{
		Input:               in,
		noBase:              noBase,
		fieldNames:          FieldNames{},
		oldStore:            newObjectStore(in.Base),
		newStore:            newObjectStore(in.New, in.baseWithoutDeleted()),
		clusterIndex:        model.FindClusters(in.Base.With(in.Removed...), in.New),
		childrenByOwner:     childrenByOwner(in.Base),
		observedPools:       map[clusterPoolKey]*model.Object{},
		classUnchangedCache: map[className]bool{},
		otherDefinitions:    model.ConflictingCopies(in.New, in.Base, Same),
	}
	m.indexObservedPools()

	// Admission comes first, because a refused change replaces no machine.
	m.admitClasses()
	m.admitRemovals()
	m.admitNames()
	m.admitOthers()
	m.admitProviderObjects()
	m.admitNodePools()

	m.addTopologies()
	m.addStandalonePools()
	m.addAffectedMachinePools()
	m.addPoolsWithoutVerdict()
	m.sharedSettings.byHash = nil // release the memory

	for _, p := range m.pools {
		m.addInputsAndSize(p)
		// A pool without machines has nothing to replace.
		if p.Empty() && p.Replaces() {
			p.setOutcome(unchanged())
		}
		p.Stuck = m.isStuck(p) // the rollout begins, but can never create a machine
	}

	sortPools(m.pools)
	sortPools(m.standalonePools)
	return m
}

// addInputsAndSize records which objects the verdict depends on, and lets the caller correct the size.
func (m *assessment) addInputsAndSize(p *pool) {
	p.Inputs = m.verdictInputs(p)
	if m.Resize != nil {
		m.Resize(&p.Rollout)
	}
}

func sortPools(pools []*pool) {
	slices.SortFunc(pools, func(a, b *pool) int { return a.Compare(&b.Rollout) })
}

func (m *assessment) indexObservedPools() {
	for _, workerKind := range workerKinds {
		for _, o := range m.Base.List(workerKind.kind, "") {
			if name, ok := o.Label(workerKind.nameLabel); ok {
				cluster, _ := o.Label(wellknown.ClusterNameLabel)
				m.observedPools[clusterPoolKey{o.Namespace, cluster, poolKey{workerKind.kind.Kind, name}}] = o
			}
		}
	}
}

// addTopologies evaluates the Clusters of the input, and the Clusters of the base whose class or
// templates change.
func (m *assessment) addTopologies() {
	for _, c := range m.New.List(ClusterKind, "") {
		old, _ := m.Base.Get(ClusterKind, c.Namespace, c.Name)
		if !m.shouldCheck(c) {
			continue
		}
		if hasTopology(c) {
			m.topologies = append(m.topologies, m.newTopology(c, old))
			continue
		}

		refusals, _ := m.admitCluster(c, old)
		for _, r := range refusals {
			m.refusals = append(m.refusals, Refusal{c, r})
		}
	}

	for _, c := range m.Base.List(ClusterKind, "") {
		if _, inInput := m.New.Get(ClusterKind, c.Namespace, c.Name); inInput {
			continue
		}
		if !hasTopology(c) || !m.shouldCheck(c) {
			continue
		}
		if t := m.newTopology(c, c); !m.isClassUnchanged(t) { // the same Cluster on both sides
			m.topologies = append(m.topologies, t)
		}
	}

	m.evaluateTopologies()
	for _, t := range m.topologies {
		m.pools = append(m.pools, t.effectiveTopology().pools...)
		for _, r := range t.refusals {
			m.refusals = append(m.refusals, Refusal{t.new, r})
		}
		if t.applyOrder != nil {
			m.applyOrders = append(m.applyOrders, *t.applyOrder)
		}
	}
}

// effectiveTopology returns the topology whose verdicts are reported, normally t. If admission refuses
// the edit of the Cluster but not that of its class, it evaluates the old Cluster with the new class.
func (t *topology) effectiveTopology() *topology {
	if !t.isUpdate() || !t.isRefused() {
		return t
	}
	if t.isClassRefused(classOf(t.old)) {
		return t
	}

	unedited := t.newTopology(t.old, t.old)
	if t.isClassUnchanged(unedited) {
		return t
	}

	unedited.resolveVersions()
	unedited.evaluate()
	for _, p := range unedited.pools {
		p.Beside = true // marks a verdict that is reported beside the refusal of the Cluster
	}
	return unedited
}

// isUpdate reports whether the input has a Cluster that the base has too.
func (t *topology) isUpdate() bool { return t.old != nil && t.isClusterInInput() }

// evaluateTopologies groups the Clusters that differ only in their names, which have equal
// fingerprints. It evaluates one representative of each group, and the others reuse its verdicts where
// possible.
func (m *assessment) evaluateTopologies() {
	var representatives, notShareable []*topology
	byFingerprint := map[string]*topology{}
	for _, t := range m.topologies {
		// A new Cluster resolves its versions later, in evaluate.
		if !t.isNewCluster() {
			t.resolveVersions()
		}

		fingerprint := t.fingerprint()
		t.representative = byFingerprint[string(fingerprint)]
		if t.representative != nil {
			if !t.isNewCluster() {
				t.shareVersions(t.representative)
			}
			continue
		}

		representatives = append(representatives, t)
		if len(fingerprint) > 0 {
			byFingerprint[string(fingerprint)] = t
		}
	}

	evaluateInParallel(representatives)
	sorted := map[*topology][]*pool{}
	for _, t := range m.topologies {
		switch {
		case t.representative == nil: // already evaluated
		case t.isClusterInInput() && !t.representative.hasNothingToReport():
			notShareable = append(notShareable, t) // refusals and notes name the Cluster, so it needs its own
		case !t.isNewCluster():
			t.copyVerdictsFrom(t.representative)
		default:
			// A new Cluster only points at the pools of its representative, which saves memory in large fleets.
			if sorted[t.representative] == nil {
				sorted[t.representative] = slices.Clone(t.representative.pools)
				sortPools(sorted[t.representative])
			}
			m.duplicateClusters = append(m.duplicateClusters, duplicateCluster{t.new, sorted[t.representative]})
		}
	}
	evaluateInParallel(notShareable)
}

func evaluateInParallel(topologies []*topology) {
	parallel.Each(parallel.Processors, topologies, func(_ int, t *topology) { t.evaluate() })
}

// addStandalonePools evaluates the pools that no topology generates. An edit of a generated pool rolls
// nothing, because the topology controller reverts it.
func (m *assessment) addStandalonePools() {
	evaluatedClusters := map[model.Reference]bool{}
	for _, t := range m.topologies {
		evaluatedClusters[model.Reference{GroupKind: ClusterKind, Namespace: t.new.Namespace, Name: t.new.Name}] = true
	}

	for _, gk := range m.New.Kinds() {
		if !m.isPoolKind(gk) {
			continue
		}

		for _, o := range m.New.List(gk, "") {
			if !m.Selects(o) {
				continue
			}
			if !m.isGenerated(o) {
				m.addPool(m.evaluateStandalone(o))
				continue
			}
			if _, exists := m.Base.Get(gk, o.Namespace, o.Name); exists {
				m.generatedInInput = append(m.generatedInInput, o)
			}
			// The Cluster's topology was not evaluated, so list its generated pool here.
			if !evaluatedClusters[model.Reference{GroupKind: ClusterKind, Namespace: o.Namespace, Name: m.clusterIndex.Of(o)}] {
				p := m.newStandalonePool(o)
				p.setOutcome(unchanged())
				m.addPool(p)
			}
		}
	}
}

// ambiguityNote returns a note for the first object with a duplicate YAML key or conflicting definitions.
func (m *assessment) ambiguityNote(objects ...*model.Object) (note model.NotEvaluated, found bool) {
	note = model.NotEvaluated{ID: "ambiguous", How: "remove one of the duplicate keys"}
	for _, o := range objects {
		if o != nil && len(o.Duplicates) > 0 {
			note.Because = "key " + o.Duplicates[0].Path + " appears twice, and tools disagree on which value counts"
			return note, true
		}
		if others, redefined := m.otherDefinitions[o]; redefined {
			note.Because = o.Kind + " " + o.Name + " is defined several times with different content, and the last one applied wins"
			if len(others) == 0 {
				note.Because = "the base defines " + o.Kind + " " + o.Name + " several times with different content, so it is unknown which definition to compare with"
			}
			note.How = model.ConflictAdvice(o, others)
			return note, true
		}
	}
	return note, false
}

func (m *assessment) addPool(p *pool) {
	if !m.isGenerated(p.new) {
		m.readNewMachines(p)
	}
	m.pools = append(m.pools, p)
	m.standalonePools = append(m.standalonePools, p)
	for _, r := range p.refusals {
		m.refusals = append(m.refusals, Refusal{p.new, r})
	}
}

// isControlPlaneKind reports whether a kind is named like a control plane, or a Cluster refers to it as one.
func (m *assessment) isControlPlaneKind(gk model.GroupKind) bool {
	hasControlPlaneName := IsRelevantKind(gk) && strings.HasSuffix(gk.Kind, "ControlPlane")
	return hasControlPlaneName || m.clusterIndex.Controls(gk)
}

// isPoolKind reports whether objects of a kind are pools of workers, or control planes.
func (m *assessment) isPoolKind(gk model.GroupKind) bool {
	isWorker := gk == MachineDeploymentKind || gk == MachinePoolKind
	return isWorker || m.isControlPlaneKind(gk)
}
