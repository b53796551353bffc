package arrival

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/crd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/propagation"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Fate is what a change does to a pool.
type Fate int

// The fates.
const (
	// Changed pools are scaled, or may roll.
	Changed Fate = iota
	// Created pools may be absent at first. That includes those which are deleted and created again.
	Created
	Deleted
	// Freed pools do not roll by the verdict, but the change may start or free a rollout of theirs.
	Freed
)

// Pool is a pool that a change concerns, or a Cluster that is deleted with pools of unknown names.
type Pool struct {
	// Definition is the pool, the Cluster whose topology has it, or a ConfigMap that stands for
	// the NodePools which use it.
	Definition model.Reference
	// Cluster has no name if the input does not say it.
	Cluster model.Reference
	Kind    string
	// Entry is the name in the topology, "" for a control plane and outside a topology.
	Entry string
	Fate  Fate

	// edits are those of the pool and its inputs.
	edits []*edit
	// declared are the manifests of the definition and of the Cluster after the change.
	declared []*model.Object
	// hidden is true if nothing that changes the pool can be compared.
	hidden bool
	// clusterDeleted is true if the change deletes the pool's Cluster or HostedCluster.
	clusterDeleted bool
	// ofEarlierCommit is true if only commits before the base concern the pool.
	ofEarlierCommit bool
}

func (p *Pool) isCluster() bool {
	return p.Kind == manifest.Cluster.Kind || p.Kind == manifest.HostedCluster.Kind
}

func (p *Pool) inTopology() bool { return p.Definition.GroupKind == manifest.Cluster && !p.isCluster() }

// lacksEntry reports whether the pool is a worker of a topology that does not list it.
func (p *Pool) lacksEntry(cluster *model.Object) bool {
	entry := rollout.Rollout{Kind: p.Kind, Pool: p.Entry}.TopologyEntry(cluster)
	return p.inTopology() && p.Entry != "" && !entry.Exists()
}

// is reports whether a live pool is the one that is meant.
func (p *Pool) is(live propagation.Pool) bool {
	if p.isNodeConfig() {
		return p.configures(live)
	}
	if !p.isCluster() && !p.inTopology() {
		return live.Reference() == p.Definition
	}
	if clusterOf(live.Kind, live.Namespace, live.Cluster) != p.Definition {
		return false
	}
	entry, worker := propagation.EntryOf(live.Object)
	if p.Entry == "" {
		return p.isCluster() || !worker
	}
	return live.Kind == p.Kind && entry == p.Entry
}

func (p *Pool) String() string {
	if !p.inTopology() {
		return title(p.Definition)
	}
	if p.Entry == "" {
		return "the control plane of " + title(p.Definition)
	}
	return "pool " + p.Entry + " of " + title(p.Definition)
}

func title(ref model.Reference) string { return ref.Kind + " " + ref.Namespace + "/" + ref.Name }

func clusterOf(poolKind, namespace, name string) model.Reference {
	if poolKind == manifest.NodePool.Kind || poolKind == manifest.HostedCluster.Kind {
		return model.Reference{GroupKind: manifest.HostedCluster, Namespace: namespace, Name: name}
	}
	return model.Reference{GroupKind: manifest.Cluster, Namespace: namespace, Name: name}
}

// Plan is what to wait for.
type Plan struct {
	Pools []*Pool
	// Notes say what is not waited for, or is unlikely to arrive.
	Notes []string
	// Unevaluated names the parts of the change that may concern other pools, each with a remedy.
	Unevaluated []string
	// Inputs are the files that the rendered units read, as the user would name them.
	Inputs []string

	// refusals are the objects whose change check expects the cluster to refuse. Once the plan
	// is made, only those are left about which the first reading decides.
	refusals []model.Reference
	// withoutBase is true if the plan is for all pools of the input.
	withoutBase bool
}

func (p *Plan) edits() []*edit {
	return lists.Distinct(lists.Concat(p.Pools, func(pool *Pool) []*edit { return pool.edits }))
}

// references are those of the edited objects, and of the definitions and Clusters of the pools.
func (p *Plan) references() []model.Reference {
	var refs []model.Reference
	for _, e := range p.edits() {
		refs = append(refs, e.ref)
	}
	for _, pool := range p.Pools {
		refs = append(refs, pool.Definition, pool.Cluster)
	}
	return lists.Distinct(refs)
}

// planner holds the work on one change.
type planner struct {
	Plan
	change  *pipeline.Change
	schemas *crd.Catalog
	edits   map[*apply.Outcome]*edit
	// unaccounted are the changes whose effect no rule knows, and that no selected pool has as an input.
	unaccounted map[string]evaluate.Change
	// doubted are the titles of all such changes.
	doubted map[string]bool
	// used are the inputs of the input's pools.
	used map[*apply.Outcome]bool
	// unrendered are the units that may hide pools in the new revision.
	unrendered map[*target.Unit]bool
	// refused are the objects whose change check expects the cluster to refuse.
	refused  map[model.Reference]bool
	unrolled []unrolled
}

// NewPlan selects the pools that a change creates, deletes, scales, may roll or may free; without a base,
// all of the input. Selects is the user's selection of objects, and may be nil.
func NewPlan(change *pipeline.Change, result *evaluate.Result, selects func(*model.Object) bool) (*Plan, error) {
	p := &planner{
		change: change, schemas: crd.NewCatalog(nil), edits: map[*apply.Outcome]*edit{},
		unaccounted: map[string]evaluate.Change{}, doubted: map[string]bool{},
		used: map[*apply.Outcome]bool{}, unrendered: map[*target.Unit]bool{},
		refused: map[model.Reference]bool{},
	}
	p.withoutBase = !change.HasBase()
	for _, c := range result.Changes {
		switch {
		case c.Disposition == evaluate.NotCovered:
			p.Notes = append(p.Notes, c.Title()+" is not waited for: "+c.Reason)
		case c.Type == evaluate.Unit, c.OfUnit: // their gaps decide
		case c.Disposition == evaluate.Unaccounted:
			p.unaccounted[c.Title()], p.doubted[c.Title()] = c, true
		}
	}
	for _, f := range result.Findings {
		if f.Rule == "rollout/controller-changed" {
			p.Notes = append(p.Notes, f.Message+"; only pools that are known to roll for that are waited for")
		}
		// A refused template rolls no pool, but it can keep the whole sync from happening.
		if evaluate.IsRefusal(&f) {
			p.refusals = append(p.refusals, f.Object.Reference())
			p.refused[f.Object.Reference()] = true
		}
	}
	p.readGaps(result.Gaps)

	var sides []*model.Snapshot
	for _, s := range change.Scopes {
		sides = append(sides, s.Desired, s.Base)
	}
	for _, v := range verdict.Join(result.Rollouts, result.NodePools, sides...) {
		for _, s := range p.scopesOf(v.Rollout) {
			if err := p.add(v.Rollout, s); err != nil {
				return nil, err
			}
		}
	}
	if err := p.addFreed(); err != nil {
		return nil, err
	}
	for _, s := range change.Scopes {
		p.addNodeConfigs(s, selects)
	}

	for _, name := range slices.Sorted(maps.Keys(p.unaccounted)) {
		c := p.unaccounted[name]
		p.notEvaluated(c.Position, name+": "+c.Reason, "name the pools to wait for instead of --filename")
	}
	p.noteRefusals()
	p.Notes = lists.Distinct(p.Notes)
	p.Unevaluated = lists.Distinct(p.Unevaluated)
	for _, u := range slices.Concat(change.Units.Head, change.Units.Base) {
		if !u.Pending {
			p.Inputs = append(p.Inputs, u.Inputs...)
		}
	}
	return &p.Plan, nil
}

func (p *planner) notEvaluated(at model.Position, what, how string) {
	if at.File != "" {
		what = fmt.Sprintf("%s:%d: %s", at.File, at.Line, what)
	}
	p.Unevaluated = append(p.Unevaluated, what+"; "+how)
}

// readGaps notes the parts that may hide pools. One that only hides fields puts the objects of
// its unit in doubt.
func (p *planner) readGaps(gaps []evaluate.Gap) {
	for _, g := range gaps {
		switch {
		case !p.change.HasBase() && !g.Excluded && g.Extent == render.AnyObjects && g.Cause != render.Latent:
			p.Notes = append(p.Notes, g.Message+"; any pools in it are not waited for")
		case !g.Blocks():
		case g.Extent == render.OnlyFields && slices.ContainsFunc(g.Unit.Objects, isPool):
			for _, o := range g.Unit.Objects {
				p.doubted[title(o.Reference())] = true
			}
		default:
			p.unrendered[g.Unit] = true
			p.notEvaluated(model.Position{}, g.Message, "supply it as for check, name it with --unrelated if it makes no machines, or name the pools to wait for instead of --filename")
		}
	}
}

// hiddenByGap reports whether an object may look deleted or edited only because its unit is
// not rendered.
func (p *planner) hiddenByGap(o *apply.Outcome) bool {
	if o == nil || len(o.Head) > 0 {
		return false
	}
	return slices.ContainsFunc(o.Base, func(m target.Member) bool { return p.unrendered[m.Unit] || p.unrendered[m.Unit.Peer] })
}

func isPool(o *render.Object) bool { return kinds.HasVerdict(o.GroupKind()) }

// add selects the pool of a verdict if the change concerns it.
func (p *planner) add(r *rollout.Rollout, s *pipeline.Scope) error {
	pool := &Pool{Definition: definitionOf(r), Kind: r.Kind, Entry: r.Pool}
	if kinds.RoleOf(pool.Definition.GroupKind) == kinds.Machine {
		p.Notes = append(p.Notes, pool.String()+" is not waited for: it is no pool")
		return nil
	}
	own := s.Outcome(pool.Definition)
	if p.hiddenByGap(own) {
		return nil
	}
	name := r.Cluster
	if own != nil && len(own.Old) > 0 {
		name = cmp.Or(name, own.Old[0].Find("spec", "clusterName").Text())
	}
	pool.Cluster = clusterOf(r.Kind, r.Namespace, name)
	pool.Fate = p.fateOf(r, own, s.Outcome(pool.Cluster))
	pool.clusterDeleted = leaves(s.Outcome(pool.Cluster)) || pool.isCluster()
	for _, ref := range []model.Reference{pool.Definition, pool.Cluster} {
		if o, found := s.Desired.Get(ref.GroupKind, ref.Namespace, ref.Name); found {
			pool.declared = append(pool.declared, o)
		}
	}

	doubted := false
	inputs := inputsOf(r, pool, s)
	for _, ref := range inputs {
		if e := p.editOf(s.Outcome(ref)); e != nil {
			pool.edits = append(pool.edits, e)
		}
		p.used[s.Outcome(ref)] = true
		doubted = doubted || p.doubted[title(ref)]
		delete(p.unaccounted, title(ref))
	}
	rolls := r.Rolls != rollout.No || !r.Due.IsZero()
	if pool.Fate == Changed && !rolls && !doubted && !p.editOf(own).scalesOrUpgrades(pool) {
		p.unrolled = append(p.unrolled, unrolled{pool: pool, verdict: r, scope: s, inputs: inputs})
		return nil
	}
	pool.hidden = len(pool.edits) == 0 && p.change.HasBase() && pool.Fate != Deleted
	return p.admit(r, pool, s)
}

// admit puts a selected pool into the plan, if one object of one cluster is meant by its name.
func (p *planner) admit(r *rollout.Rollout, pool *Pool, s *pipeline.Scope) error {
	if s.Ambiguous(pool.Definition) {
		if err := p.verifyNamesakes(r, pool, s); err != nil {
			return err
		}
		if slices.ContainsFunc(p.Pools, pool.isNamesake) {
			return nil
		}
	}
	if at, variable, open := openName(s.Desired, pool.Definition); open {
		p.notEvaluated(at, "the name of a "+pool.Definition.Kind+" depends on "+variable, "give its value with --set or --set-from")
		return nil
	}
	if r.Rolls == rollout.Refused {
		p.refusals = append(p.refusals, pool.Definition)
	}
	p.Pools = append(p.Pools, pool)
	return nil
}

func definitionOf(r *rollout.Rollout) model.Reference {
	ref := model.Reference{GroupKind: model.GroupKind{Group: r.Group, Kind: r.Kind}, Namespace: r.Namespace, Name: r.Name}
	switch {
	case r.Kind == manifest.NodePool.Kind:
		ref.GroupKind = manifest.NodePool
	case r.Group == "":
		ref.GroupKind, ref.Name = manifest.Cluster, r.Cluster
	}
	return ref
}

// scopesOf finds the management clusters that a verdict is about. Namesakes that do not roll share
// one verdict, although the change may scale or create any of them.
func (p *planner) scopesOf(r *rollout.Rollout) []*pipeline.Scope {
	ref := definitionOf(r)
	var out []*pipeline.Scope
	for _, s := range p.change.Scopes {
		if o := s.Outcome(ref); o != nil && defines(s, o, r) {
			out = append(out, s)
		}
	}
	switch len(out) {
	case 0:
		return p.change.Scopes[:1]
	case 1:
		return out
	}
	return lists.Filter(out, func(s *pipeline.Scope) bool { return s.Reached(ref) })
}

// defines reports whether a scope's own object has a pool, on either side.
func defines(s *pipeline.Scope, o *apply.Outcome, r *rollout.Rollout) bool {
	for _, object := range slices.Concat(o.Desired, o.Old) {
		if s.Reports(object) && (r.Pool == "" || r.TopologyEntry(object).Exists()) {
			return true
		}
	}
	return false
}

func (p *planner) fateOf(r *rollout.Rollout, own, cluster *apply.Outcome) Fate {
	switch {
	case own == nil && p.change.HasBase():
		return Changed
	case own == nil, len(own.Old) == 0:
		return Created
	case leaves(own), leaves(cluster):
		return Deleted
	case r.Pool != "" && len(own.Desired) > 0 && !r.TopologyEntry(own.Desired[0]).Exists():
		return Deleted
	case r.Pool != "" && !r.TopologyEntry(own.Old[0]).Exists(), r.How == rollout.Deleted:
		return Created
	}
	return Changed
}

func leaves(o *apply.Outcome) bool {
	return o != nil && len(o.Desired) == 0 && o.Action >= apply.MayDelete
}

// inputsOf lists the definition of a pool, and then all that its machines depend on.
func inputsOf(r *rollout.Rollout, pool *Pool, s *pipeline.Scope) []model.Reference {
	out := slices.Concat([]model.Reference{pool.Definition, pool.Cluster}, r.Inputs)
	if deps := s.Dependencies(); deps != nil {
		out = append(out, slices.SortedFunc(maps.Keys(deps.Used(pool.Definition)), compareReferences)...)
	}
	return lists.Distinct(out)
}

func compareReferences(a, b model.Reference) int { return strings.Compare(title(a), title(b)) }

func (p *planner) editOf(o *apply.Outcome) *edit {
	if e, known := p.edits[o]; known {
		return e
	}

	e := newEdit(o, p.schemas)
	if e != nil {
		e.refused = p.refused[e.ref]
	}
	p.edits[o] = e
	return e
}

// openName finds a variable without a value in the name of an object, which no cluster then has.
func openName(s *model.Snapshot, ref model.Reference) (at model.Position, variable string, open bool) {
	o, found := s.Get(ref.GroupKind, ref.Namespace, ref.Name)
	if !found {
		return at, "", false
	}
	for _, p := range o.Placeholders {
		identifies := p.Field == "metadata.name" || p.Field == "metadata.namespace"
		if identifies && (p.Use == model.Open || p.Use == model.Named) {
			return p.Position, p.String(), true
		}
	}
	return at, "", false
}

// Clusters are those whose pools must be read, and the pools whose Cluster is not known. Without
// a name, a reference means all pools of its kind in the namespace.
func (p *Plan) Clusters() []model.Reference {
	return lists.Distinct(lists.Map(p.Pools, func(pool *Pool) model.Reference {
		if pool.isNodeConfig() {
			return model.Reference{GroupKind: manifest.NodePool, Namespace: pool.Definition.Namespace}
		}
		if pool.Cluster.Name == "" {
			return pool.Definition
		}
		return pool.Cluster
	}))
}
