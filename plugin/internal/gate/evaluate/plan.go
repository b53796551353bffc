package evaluate

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/size"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/poolplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// buildPlan returns a row for each pool that the change touches. The verdicts must be final.
func buildPlan(final *Verdicts, mgmtResults []mgmtResult, changes []Change, now time.Time) []poolplan.Row {
	edited := editedObjects{all: map[model.Reference]bool{}, unevaluated: map[model.Reference]bool{}}
	for _, c := range changes {
		if c.object != nil {
			edited.all[c.object.Reference()] = true
			if c.Disposition == Unaccounted {
				edited.unevaluated[c.object.Reference()] = true
			}
		}
	}
	planners := lists.Map(mgmtResults, func(evaluated mgmtResult) *planner { return newPlanner(evaluated, edited, now) })
	plannerOf := indexPlanners(planners, mgmtResults)

	var rows []poolplan.Row
	hasVerdict := map[model.Reference]bool{}
	for _, pool := range final.Pools() {
		hasVerdict[verdict.DefinitionOf(pool.Rollout)] = true
		if pool.IsCluster() {
			hasVerdict[verdict.ClusterOf(pool.Rollout)] = true
		}
		if row, isTouched := plannerOf(pool).rowOf(pool); isTouched {
			rows = append(rows, row)
		}
	}
	repeats := newRepeatFinder(mgmtResults)
	readers := lists.FlatMap(planners, func(p *planner) []poolplan.Row {
		return append(p.rowsOfUnjudgedReaders(hasVerdict, repeats), p.rowsOfResumedDeletions(hasVerdict)...)
	})
	for _, same := range lists.GroupBy(lists.Pointers(readers), (*poolplan.Row).Key) { // Several scopes may read one pool.
		rows = append(rows, *same[0])
	}
	for _, c := range changes {
		if c.edit == nil || c.Disposition == Excluded || hasVerdict[c.object.Reference()] {
			continue
		}
		if own := rowsWithoutVerdict(c, final.Findings, now); len(own) > 0 && !repeats.isRepeat(cmp.Or(c.wrapperOutcome, c.edit.outcome)) {
			rows = append(rows, own...)
		}
	}
	if slices.ContainsFunc(changes, func(c Change) bool { return c.Disposition == Unaccounted }) {
		poolplan.Qualify(rows)
	}
	poolplan.Sort(rows)
	return rows
}

// editedObjects are those that change in any management cluster. The effect of the unevaluated ones is unknown.
type editedObjects struct{ all, unevaluated map[model.Reference]bool }

// indexPlanners returns a function that finds the management cluster of a pool. A pool has a folder only if several
// management clusters have its name.
func indexPlanners(planners []*planner, mgmtResults []mgmtResult) func(verdict.Pool) *planner {
	if len(planners) == 1 {
		return func(verdict.Pool) *planner { return planners[0] }
	}
	type poolInFolder struct {
		pool   verdict.Key
		folder string
	}
	index := map[poolInFolder]*planner{}
	for i, evaluated := range mgmtResults {
		covered := lists.Map(evaluated.coveredPools, func(r possibleRollout) verdict.Pool { return r.pool })
		for _, pool := range slices.Concat(evaluated.Pools(), covered) {
			key := verdict.KeyOf(pool.Rollout)
			index[poolInFolder{key, evaluated.mgmt.Scope.Folder}] = planners[i]
			index[poolInFolder{pool: key}] = cmp.Or(index[poolInFolder{pool: key}], planners[i])
		}
	}
	return func(pool verdict.Pool) *planner {
		return cmp.Or(index[poolInFolder{verdict.KeyOf(pool.Rollout), pool.Folder}], planners[0])
	}
}

// planner collects the facts about the pools of one management cluster.
type planner struct {
	mgmt   management.Cluster
	sizes  *size.Reader
	holds  *holdReader
	edited editedObjects
	// refused has the objects whose edit a webhook or a controller refuses.
	refused map[model.Reference]bool
	// unapplied has the objects whose edit, by a finding, does not reach the running machines.
	unapplied map[model.Reference]bool

	// These are caches, because pools share templates and the base.
	fields      map[model.Reference][]field
	machineSets map[model.Reference][]*model.Object
}

func newPlanner(evaluated mgmtResult, edited editedObjects, now time.Time) *planner {
	p := &planner{
		mgmt: evaluated.mgmt, sizes: size.NewReader(evaluated.mgmt), holds: newHoldReader(evaluated.mgmt, evaluated.Clusters, now), edited: edited,
		refused: map[model.Reference]bool{}, unapplied: map[model.Reference]bool{}, fields: map[model.Reference][]field{},
	}
	for _, f := range lists.Pointers(evaluated.Findings) {
		switch {
		case f.Object == nil:
		case f.Rule == "rollout/template-edited-in-place", f.Rule == "rollout/edit-ignored":
			p.unapplied[f.Object.Reference()] = true
		case refusesObject(f) && !evaluated.admitted[f.Object.Reference()]:
			p.refused[f.Object.Reference()] = true
		}
	}
	return p
}

func (p *planner) rowOf(pool verdict.Pool) (row poolplan.Row, isTouched bool) {
	r := pool.Rollout
	if r.IsCluster() {
		return poolplan.RowOf(r, p.factsOfDeletedCluster(r))
	}
	keepsMachines := r.Rolls == rollout.No && r.Due.IsZero() && r.ScaledDown == 0 && r.GatedScaleDown == nil
	if keepsMachines && len(p.unapplied) == 0 && p.mgmt.IsUnaffected(verdict.DefinitionOf(r)) {
		return poolplan.Row{}, false // That is most of a fleet.
	}

	if last := cmp.Or(p.mgmt.Latest(verdict.DefinitionOf(r)), p.holds.before(verdict.DefinitionOf(r))); pool.IsNodePool() && last != nil {
		// Join has made r for this list, so it may be written to.
		r.Cluster, r.Most = last.Find("spec", "clusterName").Text(), poolspec.SizeOf(last).AutoscalerMaximum()
		r.New = p.holds.before(verdict.DefinitionOf(r)) == nil
	}
	holds := p.holds.of(r)
	compared := p.sizes.Compare(r, holds.wasHeld)
	facts := poolplan.Facts{
		Size: compared.Size, Version: p.requestedVersions(r, compared), Hosted: hasNoMachines(r), Unmanaged: p.isKept(r),
		HasUnknownSize: compared.HasUnknownSize, DropsSize: compared.DropsSize, MayShrink: compared.MayShrink, ShrinksToMaximum: compared.ShrinksToMaximum,
		Hold: holds.after, Earlier: p.earlierFacts(r, holds), IsNew: compared.Before.Object == nil,
		Withheld: holds.after.KeepsVersion && changesTopologyVersion(compared), Strategy: strategyAfter(r, compared.After.Object, holds),
	}
	facts = p.withEdits(facts, pool, compared)

	switch {
	case isRemoved(r):
		facts.Size = poolplan.SizeChange{From: cmp.Or(facts.Size.From, facts.Size.To)}
		facts.Version = poolplan.VersionChange{From: cmp.Or(facts.Version.From, facts.Version.To)}
	case facts.IsNew && compared.After.Object == nil: // Neither state has the pool's manifest.
		facts.Size.To = &poolplan.Size{Replicas: r.Machines}
	case facts.IsNew:
		facts.Version = poolplan.VersionChange{To: facts.Version.To}
	}
	if facts.Size.Pods = facts.Hosted; facts.Hosted && !facts.Size.Changes {
		facts.Size = poolplan.SizeChange{}
	}
	return poolplan.RowOf(r, facts)
}

// strategyAfter returns how the machines are replaced. The verdict of a topology's pool also says OnDelete for a pause,
// and for a strategy that only the existing object has. That of a pool which loses its replicas says Deleted.
func strategyAfter(r *rollout.Rollout, definition *model.Object, holds poolHolds) string {
	switch {
	case r.Kind != model.MachineDeploymentKind.Kind:
		return r.How
	case !isWrittenInCluster(r) && definition != nil && poolspec.OwnStrategy(definition).OnDelete():
		return rollout.OnDelete
	case holds.progress == nil:
		return r.How
	case holds.progress.OnDelete:
		return rollout.OnDelete
	case r.How == rollout.OnDelete:
		return rollout.Replace
	}
	return r.How
}

func (p *planner) factsOfDeletedCluster(r *rollout.Rollout) poolplan.Facts {
	var facts poolplan.Facts
	if !verdict.IsClusterWithoutMachines(*r) {
		facts.Size.From = &poolplan.Size{Replicas: r.Machines}
	}
	if outcome := p.mgmt.Scope.Outcome(verdict.ClusterOf(r)); outcome != nil && len(outcome.Old) > 0 {
		facts.Version.From = writtenVersionOf(outcome.Old[0]).shown
	}
	return facts
}

// isWrittenInCluster is true for an entry of a topology, and for the verdict about a Cluster itself.
func isWrittenInCluster(r *rollout.Rollout) bool {
	return verdict.DefinitionOf(r).GroupKind == model.ClusterKind
}

func hasNoMachines(r *rollout.Rollout) bool {
	isOfProvider := r.Group != "" && r.Group != wellknown.ClusterAPIGroup
	return r.Hosted || isOfProvider && !provider.ControlPlane(r.Group, r.Kind).HasMachines()
}

// isKept reports whether the pool's manifest is removed, and nothing prunes it.
func (p *planner) isKept(r *rollout.Rollout) bool {
	outcome := p.mgmt.OutcomeOfPool(r)
	return r.Rolls == rollout.No && outcome != nil && outcome.Action == apply.Keep
}
