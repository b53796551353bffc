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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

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
	p.recordUnknownEffects(result.Changes)
	p.recordFindings(result.Findings)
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

	// An unknown change that no pool has claimed as its input may concern pools outside the plan.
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

// recordUnknownEffects records the changes for which `check` could not tell what they do to machines.
func (p *planner) recordUnknownEffects(changes []evaluate.Change) {
	for _, c := range changes {
		switch {
		case c.Disposition == evaluate.NotCovered:
			p.Notes = append(p.Notes, c.Title()+" is not waited for: "+c.Reason)
		case c.Type == evaluate.Unit, c.OfUnit: // recordGaps handles these
		case c.Disposition == evaluate.Unaccounted:
			p.unknownOutsidePools[c.Title()] = c
			p.hasUnknownEffect[c.Title()] = true
		}
	}
}

func (p *planner) recordFindings(findings []model.Finding) {
	for _, f := range findings {
		if f.Rule == "rollout/controller-changed" {
			p.Notes = append(p.Notes, f.Message+"; wait follows only the pools that this controller change is known to roll")
		}
		// A refused template rolls no pool, but it can keep the whole sync from happening.
		if evaluate.IsRefusal(&f) {
			p.refusals = append(p.refusals, f.Object.Reference())
			p.refused[f.Object.Reference()] = true
		}
	}
}

func (p *planner) notEvaluated(at model.Position, what, how string) {
	if at.File != "" {
		what = fmt.Sprintf("%s:%d: %s", at.File, at.Line, what)
	}
	p.Unevaluated = append(p.Unevaluated, what+"; "+how)
}

// recordGaps notes the parts that could not be rendered, if they may hide pools. If a gap hides only
// fields, the objects of its unit get an unknown effect instead.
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
	definition := verdict.DefinitionOf(r)
	if kinds.RoleOf(definition.GroupKind) == kinds.Machine {
		p.Notes = append(p.Notes, displayName(definition)+" is not waited for, because it is not a pool")
		return nil
	}

	outcome := s.Outcome(definition)
	if p.hiddenByGap(outcome) {
		return nil
	}

	pool := p.newPool(r, s, outcome)
	inputs := inputsOf(r, pool, s)
	for _, ref := range inputs {
		if e := p.editOf(s.Outcome(ref)); e != nil {
			pool.edits = append(pool.edits, e)
		}
		p.isPoolInput[s.Outcome(ref)] = true
		delete(p.unknownOutsidePools, displayName(ref))
	}

	hasUnknownEffect := slices.ContainsFunc(inputs, func(ref model.Reference) bool { return p.hasUnknownEffect[displayName(ref)] })
	rollsNowOrLater := r.Rolls != rollout.No || !r.Due.IsZero()
	if pool.Effect == Changed && !rollsNowOrLater && !hasUnknownEffect && !p.editOf(outcome).scalesOrUpgrades(pool) {
		// The change may still unblock it, which is decided once all rolling pools are known.
		p.nonRolling = append(p.nonRolling, nonRollingPool{pool: pool, verdict: r, scope: s, inputs: inputs})
		return nil
	}
	pool.notComparable = len(pool.edits) == 0 && p.change.HasBase() && pool.Effect != Deleted
	return p.addPool(r, pool, s)
}

// newPool describes the pool of a verdict, without its edits. outcome is that of its definition, or nil.
func (p *planner) newPool(r *rollout.Rollout, s *pipeline.Scope, outcome *apply.Outcome) *Pool {
	pool := &Pool{Definition: verdict.DefinitionOf(r), Kind: r.Kind, Entry: r.Pool, rolls: r.Rolls == rollout.Yes && !r.UnderWay}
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
	return pool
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

// scopesOf finds the management clusters that a verdict is about. Pools of the same name that do not
// roll share one verdict, although the change may scale or create any of them.
func (p *planner) scopesOf(r *rollout.Rollout) []*pipeline.Scope {
	ref := verdict.DefinitionOf(r)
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
