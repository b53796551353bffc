package evaluate

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/upgrade"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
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
	readers := lists.FlatMap(planners, func(p *planner) []poolplan.Row { return p.rowsOfUnjudgedReaders(hasVerdict) })
	for _, same := range lists.GroupBy(lists.Pointers(readers), (*poolplan.Row).Key) { // Several scopes may read one pool.
		rows = append(rows, *same[0])
	}
	for _, c := range changes {
		if c.edit != nil && c.Disposition != Excluded && !hasVerdict[c.object.Reference()] {
			rows = append(rows, rowsWithoutVerdict(c, final.Findings, now)...)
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
	now    time.Time
	edited editedObjects
	// refused has the objects whose edit a webhook or a controller refuses.
	refused map[model.Reference]bool
	// unapplied has the objects whose edit, by a finding, does not reach the running machines.
	unapplied  map[model.Reference]bool
	topologies map[model.Reference]upgrade.Judged

	// These are caches, because pools share templates and Clusters.
	fields   map[model.Reference][]field
	upgrades map[model.Reference]map[topologyPool]plannedVersion
}

func newPlanner(evaluated mgmtResult, edited editedObjects, now time.Time) *planner {
	p := &planner{
		mgmt: evaluated.mgmt, sizes: size.NewReader(evaluated.mgmt), now: now, edited: edited,
		refused: map[model.Reference]bool{}, unapplied: map[model.Reference]bool{}, topologies: map[model.Reference]upgrade.Judged{},
		fields: map[model.Reference][]field{}, upgrades: map[model.Reference]map[topologyPool]plannedVersion{},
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
	for _, c := range evaluated.Clusters {
		p.topologies[c.New.Reference()] = c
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

	compared := p.sizes.Compare(r)
	last := cmp.Or(compared.After.Object, compared.Before.Object)
	if pool.IsNodePool() && last != nil { // Join has made r for this list, so it may be written to.
		r.Cluster, r.Most = last.Find("spec", "clusterName").Text(), poolspec.SizeOf(last).AutoscalerMaximum()
		r.New = compared.Before.Object == nil
	}

	facts := poolplan.Facts{Size: compared.Size, DropsSize: compared.DropsSize, MayShrink: compared.MayShrink, Hosted: hasNoMachines(r)}
	facts.Held = cmp.Or(p.pauseOf(r, last), suspensionText(p.mgmt.OutcomeOfPool(r)))
	facts.Unmanaged = p.isKept(r)
	if isInTopology(r) {
		planned := p.versionInTopology(r, compared)
		facts.Version, facts.Withheld = planned.version, planned.isWithheld
		facts.Held = cmp.Or(planned.held, facts.Held)
	} else {
		facts.Version = compareVersions(p.versionOf(compared.Before.Object, p.mgmt.Base), p.versionOf(compared.After.Object, p.mgmt.Desired))
	}
	facts = p.withEdits(facts, pool, compared)

	isRemoved := r.How == rollout.Deleted && !compared.DropsSize && r.GatedScaleDown == nil
	switch {
	case isRemoved:
		facts.Size = poolplan.SizeChange{From: cmp.Or(facts.Size.From, facts.Size.To)}
		facts.Version = poolplan.VersionChange{From: cmp.Or(facts.Version.From, facts.Version.To)}
	case last == nil:
		facts.Size.To = &poolplan.Size{Replicas: r.Machines}
	case compared.Before.Object == nil:
		facts.Version = poolplan.VersionChange{To: facts.Version.To}
	}
	if facts.Size.Pods = facts.Hosted; facts.Hosted && !facts.Size.Changes {
		facts.Size = poolplan.SizeChange{}
	}
	return poolplan.RowOf(r, facts)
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

func isInTopology(r *rollout.Rollout) bool {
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

// pauseOf says which pause holds a pool after the change, or returns "". definition may be nil.
func (p *planner) pauseOf(r *rollout.Rollout, definition *model.Object) string {
	cluster := p.mgmt.Latest(verdict.ClusterOf(r))
	pause := poolspec.PauseOf(definition, cluster, p.now)
	if !pause.Active() && r.Kind == model.NodePoolKind.Kind && cluster != nil { // HyperShift copies that pause to the pools.
		pause = poolspec.PausedUntil(cluster, p.now)
	}
	return pauseText(pause)
}

// suspensionText says which Flux object does not apply an edit, or returns "". outcome may be nil. A suspension that
// begins with the same commit does not count, because Flux may apply the edit first.
func suspensionText(outcome *apply.Outcome) string {
	if outcome == nil || !outcome.Changes() || len(outcome.RenderedInHead) != 1 {
		return ""
	}
	isSuspended := func(u *target.Unit) bool {
		return u != nil && u.Definition != nil && poolspec.IsTrue(u.Definition.Find("spec", "suspend"))
	}
	if u := outcome.RenderedInHead[0].Unit; isSuspended(u) && isSuspended(u.OtherSide) {
		return "the " + u.Kind + " is suspended"
	}
	return ""
}

func pauseText(pause poolspec.Pause) string {
	switch {
	case !pause.Active():
		return ""
	case pause.Until.IsZero():
		return "the " + pause.Object.Kind + " is paused"
	}
	return "the " + pause.Object.Kind + " is paused until " + pause.Until.UTC().Format(time.RFC3339)
}
