package compare

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// assessment compares the base (the old state) with the input (the new state), and holds the results.
// newAssessment fills it in, and rules read it through Change.
type assessment struct {
	Input
	// noBase is true if no base was given. Base is then empty.
	noBase bool

	// newStore has the input, and also the objects of the base that the input neither replaces nor deletes.
	oldStore, newStore *objectStore
	clusterIndex       model.Clusters
	oldestRelease      install.Release                     // of Cluster API, before or after the change
	childrenByOwner    map[model.Reference][]*model.Object // the MachineSets and Machines of the base
	observedPools      map[clusterPoolKey]*model.Object    // the worker pools of the base that topologies generated
	otherDefinitions   map[*model.Object][]*model.Object   // of each object that is defined several times

	// The results of admission.
	refusals              []Refusal
	refusedDeletions      []Refusal
	possibleRefusals      []Refusal
	applyOrders           []ApplyOrder
	maybeRefusedTemplates []*model.Object // only some releases or defaults of the provider accept their edits
	acceptedTemplates     []*model.Object // they are immutable, but the provider makes an exception for their edits
	immutableEdits        []*model.Object // they are Admitted, and edit a field that their webhook keeps from changing

	// The results of the comparison.
	topologies          []*topology
	pools               []*pool            // the control planes and worker pools that the report lists
	standalonePools     []*pool            // the subset that have a manifest, instead of an entry in spec.topology
	poolsWithoutVerdict []*pool            // not in the input, but the change affects their future machines
	duplicateClusters   []duplicateCluster // new Clusters that reuse the results of an equal one
	generatedInInput    []*model.Object    // objects of the input that exist, and that a topology owns

	// Caches and buffers.
	classUnchangedCache map[className]bool
	dependenciesByClass map[classChange][]model.Reference
	sharedSettings      settingsStore
	generatedSchemas    generatedSchemas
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
	m.oldestRelease, _ = install.CoreReleases(in.Base, in.New)
	m.oldStore.keepsClassStrategy = m.oldestRelease.IsV115OrLater()
	m.newStore.keepsClassStrategy = m.oldStore.keepsClassStrategy
	m.indexObservedPools()

	// Admission comes first, because a refused change replaces no machine.
	m.admitClasses()
	m.admitRemovals()
	m.admitNames()
	m.admitNonPoolObjects()
	m.admitProviderObjects()
	rejected := m.addRejections()
	m.admitNodePools(rejected)

	m.addTopologies()
	m.addStandalonePools()
	m.addAffectedMachinePools()
	m.addPoolsWithoutVerdict()
	m.sharedSettings.byHash = nil // release the memory

	for _, p := range m.pools {
		m.addDependenciesAndSize(p)
		m.doubtIfImmutableFieldChanges(p)
		// A pool without machines has nothing to replace.
		if p.Empty() && p.Replaces() {
			p.setOutcome(unchanged())
		}
		m.explainEarlierRollout(p)
		p.Stuck = m.isStuck(p) // the rollout begins, but can never create a machine
	}

	sortPools(m.pools)
	sortPools(m.standalonePools)
	return m
}

// addDependenciesAndSize records which objects the verdict depends on, and lets the caller correct the size.
func (m *assessment) addDependenciesAndSize(p *pool) {
	p.Inputs = m.poolDependencies(p)
	if m.Resize != nil {
		m.Resize(&p.Rollout)
	}
}

func sortPools(pools []*pool) {
	slices.SortFunc(pools, func(a, b *pool) int { return a.Compare(&b.Rollout) })
}

func (m *assessment) indexObservedPools() {
	for _, workerKind := range model.WorkerLists {
		for _, o := range m.Base.List(workerKind.Kind, "") {
			if name, ok := o.Label(workerKind.NameLabel); ok {
				cluster, _ := o.Label(wellknown.ClusterNameLabel)
				m.observedPools[clusterPoolKey{o.Namespace, cluster, poolKey{workerKind.Kind.Kind, name}}] = o
			}
		}
	}
}

// childrenByOwner indexes the MachineSets and Machines of a snapshot.
func childrenByOwner(s *model.Snapshot) map[model.Reference][]*model.Object {
	out := map[model.Reference][]*model.Object{}
	for _, o := range slices.Concat(s.List(model.MachineSetKind, ""), s.List(model.MachineKind, "")) {
		for _, ref := range o.Get("metadata", "ownerReferences").Items() {
			owner := model.Reference{GroupKind: model.RefKind(ref), Namespace: o.Namespace, Name: ref.Get("name").Text()}
			out[owner] = append(out[owner], o)
		}
	}
	return out
}
