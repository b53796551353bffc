package arrival

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// addConcernedPools goes through the verdicts of `check`, each of which predicts whether one pool rolls, and
// adds the pools to wait for.
//
// A repository may serve several management clusters, each of which is a pipeline.Scope. Its Outcome for an object
// has the manifests before (Old) and after (Desired) the change. A pool's definition is its own object, or the
// Cluster whose topology lists it.
func (p *planner) addConcernedPools(result *evaluate.Result) error {
	var snapshots []*model.Snapshot
	for _, mgmt := range p.change.Scopes {
		snapshots = append(snapshots, mgmt.Desired, mgmt.Base)
	}
	for _, predicted := range result.Pools(snapshots...) {
		for _, mgmt := range p.managementClustersOf(predicted.Rollout) {
			if err := p.addIfConcerned(predicted.Rollout, mgmt); err != nil {
				return err
			}
		}
	}
	return nil
}

// addIfConcerned adds a pool to the plan if the change creates, deletes, scales or upgrades it, or may roll it.
func (p *planner) addIfConcerned(predicted *rollout.Rollout, mgmt *pipeline.Scope) error {
	definition := verdict.DefinitionOf(predicted)
	if kinds.RoleOf(definition.GroupKind) == kinds.Machine {
		p.Notes = append(p.Notes, displayName(definition)+" is not waited for, because it is not a pool")
		return nil
	}

	outcome := mgmt.Outcome(definition)
	if p.isMissingForRenderFailure(outcome) {
		return nil
	}

	pool := p.newPool(predicted, mgmt, outcome)
	if unpruned := apply.UnprunedOf(outcome); unpruned != nil && pool.Effect == Deleted {
		p.Notes = append(p.Notes, unpruned.Advice(mgmt.Folder))
		pool.unpruned = true
	}
	dependencies := dependenciesOf(predicted, pool, mgmt)
	pool.edits = p.attributeEdits(dependencies, mgmt)

	hasUnknownEffect := slices.ContainsFunc(dependencies, func(ref model.Reference) bool { return p.hasUnknownEffect[displayName(ref)] })
	rollsNowOrLater := predicted.Rolls != rollout.No || !predicted.Due.IsZero()
	createdOrDeleted := pool.Effect != Changed
	concerned := createdOrDeleted || rollsNowOrLater || hasUnknownEffect || p.editOf(outcome).scalesOrUpgrades(pool)
	if !concerned {
		// The change may still unblock it, which is decided once all rolling pools are known.
		p.nonRolling = append(p.nonRolling, nonRollingPool{pool: pool, verdict: predicted, scope: mgmt, inputs: dependencies})
		return nil
	}
	// A pool may roll without any field that wait could watch, as for a new value in a Secret.
	pool.arrivalUnobservable = len(pool.edits) == 0 && pool.Effect != Deleted
	return p.addPool(predicted, pool, mgmt)
}

// attributeEdits returns the edits among a pool's dependencies, and records that a pool accounts for those objects.
func (p *planner) attributeEdits(dependencies []model.Reference, mgmt *pipeline.Scope) []*edit {
	var edits []*edit
	for _, ref := range dependencies {
		if e := p.editOf(mgmt.Outcome(ref)); e != nil {
			edits = append(edits, e)
		}
		p.usedByPool[mgmt.Outcome(ref)] = true
		delete(p.changesWithoutPool, displayName(ref))
	}
	return edits
}

// newPool describes the pool of a verdict, without its edits. outcome is that of its definition, or nil.
func (p *planner) newPool(predicted *rollout.Rollout, mgmt *pipeline.Scope, outcome *apply.Outcome) *Pool {
	startsRollout := predicted.Rolls == rollout.Yes && !predicted.UnderWay
	pool := &Pool{Definition: verdict.DefinitionOf(predicted), Kind: predicted.Kind, Entry: predicted.Pool, rolls: startsRollout}
	pool.mayRoll = predicted.Rolls != rollout.No
	pool.rollsOnlyForVersion = !slices.ContainsFunc(predicted.Because, func(c rollout.Cause) bool { return !strings.HasSuffix(c.Path, ".version") })
	pool.rollsOnlyForFirstValues = len(predicted.Because) > 0 && !slices.ContainsFunc(predicted.Because, func(c rollout.Cause) bool { return !setsFirstValue(c) })
	name := predicted.Cluster
	if outcome != nil && len(outcome.Old) > 0 {
		name = cmp.Or(name, outcome.Old[0].Find("spec", "clusterName").Text())
	}
	pool.Cluster = clusterOf(predicted.Kind, predicted.Namespace, name)
	pool.Effect = effectOn(predicted, outcome, mgmt.Outcome(pool.Cluster))
	pool.clusterDeleted = isRemoved(mgmt.Outcome(pool.Cluster)) || pool.standsForWholeCluster()
	for _, ref := range []model.Reference{pool.Definition, pool.Cluster} {
		if o, found := mgmt.Desired.Get(ref.GroupKind, ref.Namespace, ref.Name); found {
			pool.manifests = append(pool.manifests, o)
		}
	}
	return pool
}

// setsFirstValue reports whether an edit writes down a value that the cloud has chosen so far, such as the version
// of a ROSA pool. The pool may have that value already.
func setsFirstValue(c rollout.Cause) bool {
	return c.From == "" && slices.Contains([]string{"spec.version", "spec.imageType", "spec.template.spec.version"}, c.Path)
}

// effectOn says whether a pool is created, deleted or kept, from the outcomes of its definition and its Cluster.
func effectOn(predicted *rollout.Rollout, outcome, cluster *apply.Outcome) Effect {
	isTopologyWorker := predicted.Pool != ""
	switch {
	case outcome == nil: // no rendered manifest defines the pool
		return Changed
	case len(outcome.Old) == 0:
		return Created
	case isRemoved(outcome), isRemoved(cluster):
		return Deleted
	case isTopologyWorker && len(outcome.Desired) > 0 && !predicted.TopologyEntry(outcome.Desired[0]).Exists():
		return Deleted
	case isTopologyWorker && !predicted.TopologyEntry(outcome.Old[0]).Exists():
		return Created
	case predicted.How == rollout.Deleted: // the sync deletes it, but its manifest stays, so it is created again
		return Created
	}
	return Changed
}

func isRemoved(o *apply.Outcome) bool { return o.MayBeDeleted() && len(o.Desired) == 0 }

// addPool puts a pool into the plan. It fails if the name is ambiguous between management clusters, and
// skips a pool whose name is unknown.
func (p *planner) addPool(predicted *rollout.Rollout, pool *Pool, mgmt *pipeline.Scope) error {
	if mgmt.Ambiguous(pool.Definition) {
		if err := p.verifySameChangeEverywhere(predicted, pool, mgmt); err != nil {
			return err
		}
		if slices.ContainsFunc(p.Pools, pool.hasSameName) {
			return nil // It was already added for another management cluster.
		}
	}
	if at, variable, unresolved := unresolvedName(mgmt.Desired, pool.Definition); unresolved {
		p.notEvaluated(at, "the name of a "+pool.Definition.Kind+" depends on "+variable, "give its value with --set or --set-from")
		return nil
	}
	if predicted.Rolls == rollout.Refused {
		p.refusals = append(p.refusals, pool.Definition)
	}
	p.Pools = append(p.Pools, pool)
	return nil
}

// managementClustersOf finds the management clusters that a verdict is about. If several have a pool of that
// name, the verdict counts only for its own, and only if the change affects the pool there.
func (p *planner) managementClustersOf(predicted *rollout.Rollout) []*pipeline.Scope {
	ref := verdict.DefinitionOf(predicted)
	var out []*pipeline.Scope
	for _, mgmt := range p.change.Scopes {
		if o := mgmt.Outcome(ref); o != nil && definesPool(mgmt, o, predicted) {
			out = append(out, mgmt)
		}
	}
	switch len(out) {
	case 0: // No manifest defines the pool, so it is assigned to the first management cluster.
		return p.change.Scopes[:1]
	case 1:
		return out
	}
	return lists.Filter(out, func(mgmt *pipeline.Scope) bool { return mgmt.Folder == predicted.Folder && mgmt.IsAffected(ref) })
}

// definesPool reports whether an object has the pool before or after the change. A manifest that several
// management clusters share counts only for the one under which `check` reports it.
func definesPool(mgmt *pipeline.Scope, o *apply.Outcome, predicted *rollout.Rollout) bool {
	isTopologyWorker := predicted.Pool != ""
	for _, object := range slices.Concat(o.Desired, o.Old) {
		if mgmt.Reports(object) && (!isTopologyWorker || predicted.TopologyEntry(object).Exists()) {
			return true
		}
	}
	return false
}

// dependenciesOf lists the definition of a pool, and then all that its machines depend on.
func dependenciesOf(predicted *rollout.Rollout, pool *Pool, mgmt *pipeline.Scope) []model.Reference {
	out := slices.Concat([]model.Reference{pool.Definition, pool.Cluster}, predicted.Inputs)
	if deps := mgmt.Dependencies(); deps != nil {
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

	e, isKnown := newEdit(o, p.schemas)
	if !isKnown {
		p.hasUnknownEffect[displayName(o.Reference)] = true
	}
	if e != nil {
		e.refused = p.refused[e.ref]
	}
	p.edits[o] = e
	return e
}

// unresolvedName finds a variable without a value in the name of an object. No cluster has an object of
// that name.
func unresolvedName(desired *model.Snapshot, ref model.Reference) (at model.Position, variable string, unresolved bool) {
	o, found := desired.Get(ref.GroupKind, ref.Namespace, ref.Name)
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
