package compare

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// assessment compares the base (the old state) with the input (the new state), and holds the results.
// newAssessment fills it in, and rules read it through Change.
type assessment struct {
	Input
	// noBase is true if no base was given. Base is then empty.
	noBase bool

	// Indexes of the two states.
	oldStore, newStore *objectStore
	clusterIndex       model.Clusters
	childrenByOwner    map[model.Reference][]*model.Object // the MachineSets and Machines of the base
	observedPools      map[clusterPoolKey]*model.Object    // the worker pools of the base that topologies generated
	otherDefinitions   map[*model.Object][]*model.Object   // of each object that is defined several times

	// The results of admission.
	refusals              []Refusal
	refusedDeletions      []Refusal
	applyOrders           []ApplyOrder
	maybeRefusedTemplates []*model.Object // only some releases or defaults of the provider accept their edits

	// The results of the comparison.
	topologies          []*topology
	pools               []*pool // all that have a verdict
	standalonePools     []*pool // those of pools that are written as objects
	poolsWithoutVerdict []*pool // not in the input, but the change affects their future machines
	duplicateClusters   []duplicateCluster
	generatedInInput    []*model.Object // objects of the input that exist, and that a topology owns

	// Caches and buffers.
	classUnchangedCache map[className]bool
	classInputsCache    map[classChange][]model.Reference
	sharedSettings      settingsStore
	fingerprintBuffer   []byte
	fieldNames          FieldNames // only for standalone pools, because topologies run concurrently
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
	rejected := m.addRejections()
	m.admitNodePools(rejected)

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
		if t := m.uneditedTopology(c); !m.isClassUnchanged(t) {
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
