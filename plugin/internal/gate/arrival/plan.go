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
)

// Effect is what a change does to a pool.
type Effect int

// The effects.
const (
	// Changed pools are scaled, or may roll.
	Changed Effect = iota
	// Created pools may be absent at first. That includes those which are deleted and created again.
	Created
	Deleted
	// Unblocked pools do not roll according to their verdict, but the change may start or unblock an
	// earlier rollout.
	Unblocked
)

// Pool is a pool that a change concerns, or a Cluster that is deleted with pools of unknown names.
type Pool struct {
	// Definition is the pool, the Cluster whose topology has it, or a ConfigMap that stands for
	// the NodePools which use it.
	Definition model.Reference
	// Cluster has an empty name if the input does not show it.
	Cluster model.Reference
	Kind    string
	// Entry is the name in the topology, "" for a control plane and outside a topology.
	Entry  string
	Effect Effect

	edits []*edit
	// rolls is true if `check` is certain that the change starts a rollout.
	rolls bool
	// manifests are those of the definition and of the Cluster after the change.
	manifests []*model.Object
	// notComparable is true if nothing that changes the pool can be compared with the cluster, as for a Secret.
	notComparable bool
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

// matches reports whether a live pool is the one that p describes.
func (p *Pool) matches(live propagation.Pool) bool {
	if p.isNodeConfig() {
		return p.isConfigOf(live)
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
		return displayName(p.Definition)
	}
	if p.Entry == "" {
		return "the control plane of " + displayName(p.Definition)
	}
	return "pool " + p.Entry + " of " + displayName(p.Definition)
}

func displayName(ref model.Reference) string { return ref.Kind + " " + ref.Namespace + "/" + ref.Name }

func clusterOf(poolKind, namespace, name string) model.Reference {
	if poolKind == manifest.NodePool.Kind || poolKind == manifest.HostedCluster.Kind {
		return model.Reference{GroupKind: manifest.HostedCluster, Namespace: namespace, Name: name}
	}
	return model.Reference{GroupKind: manifest.Cluster, Namespace: namespace, Name: name}
}

// Plan lists the pools and edits to wait for after a change.
type Plan struct {
	Pools []*Pool
	// Notes say what is not waited for, or is unlikely to arrive.
	Notes []string
	// Unevaluated names the parts of the change that may concern other pools, each with a remedy.
	Unevaluated []string
	// Inputs are the files that the rendered units (charts, Kustomizations and the like) read.
	Inputs []string

	// refusals are the objects whose change `check` expects the cluster to refuse. The finished plan
	// keeps only those that the first poll can confirm or refute.
	refusals []model.Reference
	// withoutBase is true if the plan is for all pools of the input.
	withoutBase bool
}

func (p *Plan) edits() []*edit {
	return lists.Distinct(lists.FlatMap(p.Pools, func(pool *Pool) []*edit { return pool.edits }))
}

// references lists the edited objects, and the definitions and Clusters of the pools.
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

// planner is the state of one call of NewPlan.
type planner struct {
	Plan
	change  *pipeline.Change
	schemas *crd.Catalog
	edits   map[*apply.Outcome]*edit
	// unknownOutsidePools are the changes whose effect is unknown, and that are no input of a selected pool.
	unknownOutsidePools map[string]evaluate.Change
	// hasUnknownEffect has the display names of all objects whose change has an unknown effect.
	hasUnknownEffect map[string]bool
	isPoolInput      map[*apply.Outcome]bool
	// unrendered are the units that may hide pools in the new revision.
	unrendered map[*target.Unit]bool
	refused    map[model.Reference]bool
	nonRolling []nonRollingPool
}

// NewPlan selects the pools that a change creates, deletes, scales, may roll or may unblock, from the
// result of `check`. That has a verdict (whether it rolls) for each pool, and a disposition (how it was
// accounted for) for each changed object. Without a base, it selects all pools of the input. The user's
// selection, selects, may be nil.
func NewPlan(change *pipeline.Change, result *evaluate.Result, selects func(*model.Object) bool) (*Plan, error) {
	p := &planner{
		change: change, schemas: crd.NewCatalog(nil), edits: map[*apply.Outcome]*edit{},
		unknownOutsidePools: map[string]evaluate.Change{}, hasUnknownEffect: map[string]bool{},
		isPoolInput: map[*apply.Outcome]bool{}, unrendered: map[*target.Unit]bool{},
		refused: map[model.Reference]bool{},
	}
	p.withoutBase = !change.HasBase()
	for _, c := range result.Changes {
		switch {
		case c.Disposition == evaluate.NotCovered:
			p.Notes = append(p.Notes, c.Title()+" is not waited for: "+c.Reason)
		case c.Type == evaluate.Unit, c.OfUnit: // recordGaps handles these
		case c.Disposition == evaluate.Unaccounted:
			p.unknownOutsidePools[c.Title()] = c
			p.hasUnknownEffect[c.Title()] = true
		}
	}
	for _, f := range result.Findings {
		if f.Rule == "rollout/controller-changed" {
			p.Notes = append(p.Notes, f.Message+"; wait follows only the pools that this controller change is known to roll")
		}
		// A refused template rolls no pool, but it can keep the whole sync from happening.
		if evaluate.IsRefusal(&f) {
			p.refusals = append(p.refusals, f.Object.Reference())
			p.refused[f.Object.Reference()] = true
		}
	}
	p.recordGaps(result.Gaps)

	var sides []*model.Snapshot
	for _, s := range change.Scopes {
		sides = append(sides, s.Desired, s.Base)
	}
	for _, v := range result.Pools(sides...) {
		for _, s := range p.scopesOf(v.Rollout) {
			if err := p.addIfConcerned(v.Rollout, s); err != nil {
				return nil, err
			}
		}
	}
	if err := p.addUnblockedPools(); err != nil {
		return nil, err
	}
	for _, s := range change.Scopes {
		p.addNodeConfigs(s, selects)
	}

	for _, name := range slices.Sorted(maps.Keys(p.unknownOutsidePools)) {
		c := p.unknownOutsidePools[name]
		p.notEvaluated(c.Position, name+": "+c.Reason, "name the pools to wait for instead of using --filename")
	}
	p.noteRefusals()
	p.Notes = lists.Distinct(p.Notes)
	p.Unevaluated = lists.Distinct(p.Unevaluated)
	for _, u := range slices.Concat(change.Units.Head, change.Units.Base) {
		if !u.Pending {
			p.Inputs = append(p.Inputs, u.InputFiles...)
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

// recordGaps notes the gaps (parts that could not be rendered) that may hide pools. If a gap hides only
// fields, the objects of its unit get an unknown effect instead. A Latent gap omits nothing from the
// output.
func (p *planner) recordGaps(gaps []evaluate.Gap) {
	for _, g := range gaps {
		switch {
		case !p.change.HasBase() && !g.Excluded && g.Extent == render.AnyObjects && g.Cause != render.MattersIfChanged:
			p.Notes = append(p.Notes, g.Message+"; wait does not follow any pools in the missing output")
		case !g.Blocks(): // it cannot affect machines
		case g.Extent == render.OnlyFields && slices.ContainsFunc(g.Unit.Objects, isPool):
			for _, o := range g.Unit.Objects {
				p.hasUnknownEffect[displayName(o.Reference())] = true
			}
		default:
			p.unrendered[g.Unit] = true
			p.notEvaluated(model.Position{}, g.Message, "supply what is missing with --fetch or --source, name it with --unrelated if it creates no machines, or name the pools to wait for instead of using --filename")
		}
	}
}

// hiddenByGap reports whether an object may look deleted or edited only because its unit is not rendered.
func (p *planner) hiddenByGap(o *apply.Outcome) bool {
	if o == nil || len(o.RenderedInHead) > 0 {
		return false
	}
	return slices.ContainsFunc(o.RenderedInBase, func(m target.DeliveredObject) bool { return p.unrendered[m.Unit] || p.unrendered[m.Unit.OtherSide] })
}

func isPool(o *render.Object) bool { return kinds.HasVerdict(o.GroupKind()) }

// addIfConcerned adds the pool of a verdict to the plan if the change concerns it. The scope s is one
// management cluster, and an outcome is what a sync does to one object in it.
func (p *planner) addIfConcerned(r *rollout.Rollout, s *pipeline.Scope) error {
	pool := &Pool{Definition: definitionOf(r), Kind: r.Kind, Entry: r.Pool, rolls: r.Rolls == rollout.Yes && !r.UnderWay}
	if kinds.RoleOf(pool.Definition.GroupKind) == kinds.Machine {
		p.Notes = append(p.Notes, pool.String()+" is not waited for, because it is not a pool")
		return nil
	}

	outcome := s.Outcome(pool.Definition)
	if p.hiddenByGap(outcome) {
		return nil
	}

	name := r.Cluster
	if outcome != nil && len(outcome.Old) > 0 {
		name = cmp.Or(name, outcome.Old[0].Find("spec", "clusterName").Text())
	}
	pool.Cluster = clusterOf(r.Kind, r.Namespace, name)
	pool.Effect = p.effectOn(r, outcome, s.Outcome(pool.Cluster))
	pool.clusterDeleted = isRemoved(s.Outcome(pool.Cluster)) || pool.isCluster()
	for _, ref := range []model.Reference{pool.Definition, pool.Cluster} {
		if o, found := s.Desired.Get(ref.GroupKind, ref.Namespace, ref.Name); found {
			pool.manifests = append(pool.manifests, o)
		}
	}

	hasUnknownEffect := false
	inputs := inputsOf(r, pool, s)
	for _, ref := range inputs {
		if e := p.editOf(s.Outcome(ref)); e != nil {
			pool.edits = append(pool.edits, e)
		}
		p.isPoolInput[s.Outcome(ref)] = true
		hasUnknownEffect = hasUnknownEffect || p.hasUnknownEffect[displayName(ref)]
		delete(p.unknownOutsidePools, displayName(ref))
	}

	rollsNowOrLater := r.Rolls != rollout.No || !r.Due.IsZero()
	if pool.Effect == Changed && !rollsNowOrLater && !hasUnknownEffect && !p.editOf(outcome).scalesOrUpgrades(pool) {
		p.nonRolling = append(p.nonRolling, nonRollingPool{pool: pool, verdict: r, scope: s, inputs: inputs})
		return nil
	}
	pool.notComparable = len(pool.edits) == 0 && p.change.HasBase() && pool.Effect != Deleted
	return p.addPool(r, pool, s)
}

// addPool puts a pool into the plan. It fails if the name is ambiguous between management clusters, and
// skips a pool whose name is unknown.
func (p *planner) addPool(r *rollout.Rollout, pool *Pool, s *pipeline.Scope) error {
	if s.Ambiguous(pool.Definition) {
		if err := p.verifySameChangeEverywhere(r, pool, s); err != nil {
			return err
		}
		if slices.ContainsFunc(p.Pools, pool.hasSameName) {
			return nil
		}
	}
	if at, variable, unresolved := unresolvedName(s.Desired, pool.Definition); unresolved {
		p.notEvaluated(at, "the name of a "+pool.Definition.Kind+" depends on "+variable, "give its value with --set or --set-from")
		return nil
	}
	if r.Rolls == rollout.Refused {
		p.refusals = append(p.refusals, pool.Definition)
	}
	p.Pools = append(p.Pools, pool)
	return nil
}

// definitionOf names the object in which a pool is written. A pool in a Cluster's topology has no API
// group.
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

// scopesOf finds the management clusters that a verdict is about. Pools of the same name that do not
// roll share one verdict, although the change may scale or create any of them.
func (p *planner) scopesOf(r *rollout.Rollout) []*pipeline.Scope {
	ref := definitionOf(r)
	var out []*pipeline.Scope
	for _, s := range p.change.Scopes {
		if o := s.Outcome(ref); o != nil && definesPool(s, o, r) {
			out = append(out, s)
		}
	}
	switch len(out) {
	case 0:
		return p.change.Scopes[:1]
	case 1:
		return out
	}
	return lists.Filter(out, func(s *pipeline.Scope) bool { return s.IsAffected(ref) })
}

// definesPool reports whether an object that the scope reports defines the pool, on either side.
func definesPool(s *pipeline.Scope, o *apply.Outcome, r *rollout.Rollout) bool {
	for _, object := range slices.Concat(o.Desired, o.Old) {
		if s.Reports(object) && (r.Pool == "" || r.TopologyEntry(object).Exists()) {
			return true
		}
	}
	return false
}

func (p *planner) effectOn(r *rollout.Rollout, outcome, cluster *apply.Outcome) Effect {
	switch {
	case outcome == nil && p.change.HasBase():
		return Changed
	case outcome == nil, len(outcome.Old) == 0:
		return Created
	case isRemoved(outcome), isRemoved(cluster):
		return Deleted
	case r.Pool != "" && len(outcome.Desired) > 0 && !r.TopologyEntry(outcome.Desired[0]).Exists():
		return Deleted
	case r.Pool != "" && !r.TopologyEntry(outcome.Old[0]).Exists():
		return Created
	case r.How == rollout.Deleted: // it is still delivered, so it is created again
		return Created
	}
	return Changed
}

func isRemoved(o *apply.Outcome) bool {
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

func compareReferences(a, b model.Reference) int {
	return strings.Compare(displayName(a), displayName(b))
}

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

// unresolvedName finds a variable without a value in the name of an object. No cluster has an object of
// that name.
func unresolvedName(s *model.Snapshot, ref model.Reference) (at model.Position, variable string, unresolved bool) {
	o, found := s.Get(ref.GroupKind, ref.Namespace, ref.Name)
	if !found {
		return at, "", false
	}
	for _, p := range o.Placeholders {
		identifies := p.Field == "metadata.name" || p.Field == "metadata.namespace"
		if identifies && (p.Use == model.Unsubstituted || p.Use == model.ReplacedByName) {
			return p.Position, p.String(), true
		}
	}
	return at, "", false
}

// Clusters lists the Clusters whose pools must be read, and the pools whose Cluster is unknown. A
// reference without a name means all pools of its kind in the namespace.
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
