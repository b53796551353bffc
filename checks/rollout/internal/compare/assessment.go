package compare

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
)

// assessment is a change with its verdicts.
type assessment struct {
	Input
	// before and after find objects as the two sides have them.
	before, after *world
	topologies    []*topology
	// alike are new Clusters of which there is nothing to say but the verdicts of the first
	// one of their kind.
	alike []lookalike
	// unchanged says of which classes both sides have the same.
	unchanged map[className]bool
	// pools are all, plain those of them that no topology makes.
	pools, plain []*pool
	// unjudged are pools of the base that get no verdict, although their new machines change.
	unjudged []*pool
	// noBase is true if the empty base only stands for a missing one.
	noBase   bool
	refusals []Refusal
	// removals are refused, too, and leave everything as it is.
	removals []Refusal
	orders   []Order
	// doubtful are templates of which only the provider knows whether it refuses them.
	doubtful []*model.Object
	// owned are the objects of the input that a topology owns, and that exist.
	owned []*model.Object
	// clusters tells whose machines an object has.
	clusters model.Clusters
	// children are the observed MachineSets and Machines by their owners.
	children map[model.Reference][]*model.Object
	// rivals are the objects of the input of which it cannot be told what counts.
	rivals map[*model.Object][]*model.Object
	// madeObjects are the observed objects that topologies made.
	madeObjects map[ownedKey]*model.Object
	// inputsOfClasses caches classInputs, by the new and the old class.
	inputsOfClasses map[[2]className][]model.Reference
	// settings has those of the generated objects that machine specs keep.
	settings settingsStore
	// mark is the room in which creations are written, one after the other.
	mark []byte
	// types caches field names for plain objects, which are evaluated one at a time.
	types FieldNames
}

// lookalike is a Cluster with the pools of another one, in order.
type lookalike struct {
	*model.Object
	pools []*pool
}

// ownedKey names an entry of a Cluster.
type ownedKey struct {
	namespace, cluster string
	madeKey
}

func newAssessment(in Input) *assessment {
	noBase := in.Base == nil
	if noBase {
		in.Base = model.NewBuilder().Snapshot()
		in.Whole = true
	}

	in.Base = asApplied(in.Base, in.New)
	m := &assessment{
		Input: in, noBase: noBase, types: FieldNames{}, before: newWorld(in.Base), after: newWorld(in.New, in.remaining()),
		clusters: model.FindClusters(in.Base.With(in.Removed...), in.New), children: children(in.Base), madeObjects: map[ownedKey]*model.Object{}, unchanged: map[className]bool{}, rivals: model.Rivals(in.New, in.Base, Same),
	}
	m.index()
	m.admitClasses()
	m.admitRemovals()
	m.admitNames()
	m.admitOthers()
	m.admitProviderObjects()
	m.admitNodePools()
	m.addTopologies()
	m.addPlain()
	m.addAffectedMachinePools()
	m.addUnjudged()
	m.settings.byHash = nil // large, and done with
	for _, p := range m.pools {
		m.complete(p)
		if p.Empty() && p.Replaces() {
			p.Rolls = No
			p.How = ""
			p.Due = time.Time{}
			p.Because = []Cause{}
		}
		p.Stuck = m.stuck(p)
	}

	sortPools(m.pools)
	sortPools(m.plain)
	return m
}

// complete gives a verdict its inputs and its real size.
func (m *assessment) complete(p *pool) {
	p.Inputs = m.inputs(p)
	if m.Resize != nil {
		m.Resize(&p.Rollout)
	}
}

func sortPools(pools []*pool) {
	slices.SortFunc(pools, func(a, b *pool) int { return a.Compare(&b.Rollout) })
}

func (m *assessment) index() {
	for _, lane := range lanes {
		for _, o := range m.Base.List(lane.kind, "") {
			if name, ok := o.Label(lane.label); ok {
				cluster, _ := o.Label(clusterLabel)
				m.madeObjects[ownedKey{o.Namespace, cluster, madeKey{lane.kind.Kind, name}}] = o
			}
		}
	}
}

// addTopologies judges the Clusters of the input, and those of the base whose
// class or templates the input changes. Each is on its own, so the result does not
// depend on the number of workers.
func (m *assessment) addTopologies() {
	for _, c := range m.New.List(ClusterKind, "") {
		old, _ := m.Base.Get(ClusterKind, c.Namespace, c.Name)
		if !m.examines(c) {
			continue
		}
		if managed(c) {
			m.topologies = append(m.topologies, m.newTopology(c, old))
			continue
		}

		refused, _ := m.admitCluster(c, old)
		for _, r := range refused {
			m.refusals = append(m.refusals, Refusal{c, r})
		}
	}

	for _, c := range m.Base.List(ClusterKind, "") {
		if _, inInput := m.New.Get(ClusterKind, c.Namespace, c.Name); inInput {
			continue
		}
		if !managed(c) || !m.examines(c) {
			continue
		}
		if t := m.newTopology(c, c); !m.sameClasses(t) {
			m.topologies = append(m.topologies, t)
		}
	}

	m.judgeTopologies()
	for _, t := range m.topologies {
		m.pools = append(m.pools, t.standing().pools...)
		for _, r := range t.refusals {
			m.refusals = append(m.refusals, Refusal{t.new, r})
		}
		if t.order != nil {
			m.orders = append(m.orders, *t.order)
		}
	}
}

// standing is the Cluster as it stays when its own change is refused: a class that
// changes beside it reaches it all the same.
func (t *topology) standing() *topology {
	if !t.updates() || !t.stopped() {
		return t
	}
	if t.refusedClass(classOf(t.old)) {
		return t
	}

	stays := t.newTopology(t.old, t.old)
	if t.sameClasses(stays) {
		return t
	}

	stays.hold()
	stays.judge()
	for _, p := range stays.pools {
		p.Beside = true
	}
	return stays
}

// updates reports whether the input has a Cluster that the base has too.
func (t *topology) updates() bool { return t.old != nil && t.new != t.old }

// judgeTopologies judges one of each kind side by side, then those for which it does
// not speak.
func (m *assessment) judgeTopologies() {
	var first, rest []*topology
	leaders := map[string]*topology{}
	for _, t := range m.topologies {
		if t.base != nil {
			t.hold()
		}

		mark := t.fingerprint()
		if t.leader = leaders[string(mark)]; t.leader != nil {
			if t.base != nil {
				t.shareVersions(t.leader)
			}
			continue
		}

		if first = append(first, t); len(mark) > 0 {
			leaders[string(mark)] = t
		}
	}

	judgeAll(first)
	sorted := map[*topology][]*pool{}
	for _, t := range m.topologies {
		switch {
		case t.leader == nil:
		case t.new != t.old && !t.leader.silent():
			rest = append(rest, t) // a refusal names the Cluster
		case t.base != nil:
			t.follow(t.leader)
		default:
			if sorted[t.leader] == nil {
				sorted[t.leader] = slices.Clone(t.leader.pools)
				sortPools(sorted[t.leader])
			}
			m.alike = append(m.alike, lookalike{t.new, sorted[t.leader]})
		}
	}
	judgeAll(rest)
}

func judgeAll(topologies []*topology) {
	parallel.Each(parallel.Processors, topologies, func(_ int, t *topology) { t.judge() })
}

// addPlain judges the objects that no topology makes. An edit of one that a
// topology does make is written back, so nothing rolls for it.
func (m *assessment) addPlain() {
	judged := map[model.Reference]bool{}
	for _, t := range m.topologies {
		judged[model.Reference{GroupKind: ClusterKind, Namespace: t.new.Namespace, Name: t.new.Name}] = true
	}

	for _, gk := range m.New.Kinds() {
		if !m.isPoolKind(gk) {
			continue
		}

		for _, o := range m.New.List(gk, "") {
			if !m.Selects(o) {
				continue
			}
			if !m.generated(o) {
				m.addPool(m.judge(o))
				continue
			}
			if _, exists := m.Base.Get(gk, o.Namespace, o.Name); exists {
				m.owned = append(m.owned, o)
			}
			if !judged[model.Reference{GroupKind: ClusterKind, Namespace: o.Namespace, Name: m.clusters.Of(o)}] {
				p := m.poolOf(o)
				p.Rolls = No
				m.addPool(p)
			}
		}
	}
}

// ambiguous finds an object of which it cannot be told what counts: that depends on who
// reads it, or on what is applied last.
func (m *assessment) ambiguous(objects ...*model.Object) (n model.NotEvaluated, found bool) {
	n = model.NotEvaluated{ID: "ambiguous", How: "keep one of them"}
	for _, o := range objects {
		if o != nil && len(o.Duplicates) > 0 {
			n.Because = "key " + o.Duplicates[0].Path + " appears twice, and tools disagree on which value counts"
			return n, true
		}
		if others, split := m.rivals[o]; split {
			n.Because = o.Kind + " " + o.Name + " is defined several times with different content, and the last one applied wins"
			if len(others) == 0 {
				n.Because = "the base defines " + o.Kind + " " + o.Name + " several times with different content, so it is unknown which one the input changes"
			}
			n.How = model.Apart(o, others)
			return n, true
		}
	}
	return n, false
}

func (m *assessment) addPool(p *pool) {
	if !m.generated(p.new) {
		m.readNewMachines(p)
	}
	m.pools = append(m.pools, p)
	m.plain = append(m.plain, p)
	for _, r := range p.refused {
		m.refusals = append(m.refusals, Refusal{p.new, r})
	}
}

// controls reports whether a kind is that of control planes: by its name, as all
// providers have it, or because a Cluster refers to one.
func (m *assessment) controls(gk model.GroupKind) bool {
	namedAsPlane := Reads(gk) && strings.HasSuffix(gk.Kind, "ControlPlane")
	return namedAsPlane || m.clusters.Controls(gk)
}

// isPoolKind reports whether objects of a kind are pools of workers, or control planes.
func (m *assessment) isPoolKind(gk model.GroupKind) bool {
	isWorker := gk == DeploymentKind || gk == MachinePoolKind
	return isWorker || m.controls(gk)
}
