// Package upgrade merges the upgrade plan of a Cluster's topology with the verdicts about its
// templates, so that each pool has one verdict. A change that raises spec.topology.version and edits a
// variable gets both: the plan says which pools the version reaches, and the comparison of the generated
// templates says which pools the variable reaches.
package upgrade

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
)

// Judged is the change of one Cluster with its Outcome: the upgrade plan, or that the change is refused.
type Judged struct {
	*topology.Change
	topology.Outcome
	// Folder matches Rollout.Folder, which distinguishes Clusters with the same name.
	Folder string
}

// Join updates the verdicts (whether each pool's machines are replaced) from the upgrade plans. It
// modifies the slice, and returns it sorted. The plan decides which pools roll for a version, because
// it knows pins, annotations and the order. A pool without a verdict gets one: it rolls if its version
// changes, and is otherwise unknown.
func Join(changes []Judged, verdicts []rollout.Rollout) []rollout.Rollout {
	slices.SortFunc(verdicts, compareVerdicts)
	sortedCount := len(verdicts) // added verdicts come after these, and are not searched
	for _, c := range changes {
		added := c.applyPlan(c.verdictsIn(verdicts[:sortedCount]))
		verdicts = append(verdicts, added...)
	}

	if len(verdicts) > sortedCount {
		slices.SortFunc(verdicts, compareVerdicts)
	}
	return verdicts
}

func compareVerdicts(a, b rollout.Rollout) int { return a.Compare(&b) }

// verdictsIn returns the part of the sorted slice that is about the Cluster's pools.
func (c Judged) verdictsIn(sorted []rollout.Rollout) []rollout.Rollout {
	from, _ := slices.BinarySearchFunc(sorted, c, func(r rollout.Rollout, c Judged) int {
		return cmp.Or(cmp.Compare(r.Namespace, c.New.Namespace), cmp.Compare(r.Cluster, c.New.Name), cmp.Compare(r.Folder, c.Folder))
	})
	to := from
	for to < len(sorted) && c.isSubjectOf(&sorted[to]) {
		to++
	}
	return sorted[from:to]
}

// applyPlan updates the existing verdicts of the Cluster's pools in place, and returns new verdicts for
// the pools that have none.
func (c Judged) applyPlan(existing []rollout.Rollout) (added []rollout.Rollout) {
	for _, pool := range c.Owners() { // the control plane and each worker pool
		verdict := findVerdict(existing, pool)
		if verdict == nil {
			added = append(added, c.newVerdict(pool))
			verdict = &added[len(added)-1]
		}
		c.plannedUpgrade(pool).ApplyTo(verdict)
	}
	return added
}

func findVerdict(verdicts []rollout.Rollout, pool topology.Owner) *rollout.Rollout {
	for i := range verdicts {
		if isVerdictFor(pool, &verdicts[i]) {
			return &verdicts[i]
		}
	}
	return nil
}

// isSubjectOf reports whether a verdict is about a pool of the Cluster.
func (c Judged) isSubjectOf(r *rollout.Rollout) bool {
	sameName := r.Namespace == c.New.Namespace && r.Cluster == c.New.Name
	return sameName && r.Folder == c.Folder
}

func isVerdictFor(pool topology.Owner, r *rollout.Rollout) bool {
	// Only workers have a name in the topology. The plan may not know the exact kind of the control plane.
	if pool.Pool == "" { // It is the control plane.
		return r.Pool == "" && r.IsControlPlane()
	}
	return r.Pool == pool.Pool && r.Kind == pool.Kind
}

// newVerdict returns the verdict for a pool whose templates were not compared.
func (c Judged) newVerdict(pool topology.Owner) rollout.Rollout {
	answer := rollout.Unknown
	if c.Kind == topology.Create || !c.Reported() { // the Cluster is new, or the input has only its class
		answer = rollout.No
	}
	return rollout.Rollout{
		Kind: pool.Kind, Namespace: c.New.Namespace, Name: pool.Name, Cluster: c.New.Name, Folder: c.Folder, Pool: pool.Pool,
		Rolls: answer, Machines: pool.Machines, Because: []rollout.Cause{},
	}
}

// plannedUpgrade returns what the plan says about one pool.
func (c Judged) plannedUpgrade(pool topology.Owner) compare.PlannedUpgrade {
	outcome := c.Outcome
	// Admission accepts some upgrades on which the topology controller then gets stuck. A pool that is
	// upgraded before that point does roll, so it must not count as refused.
	rollsUntilStuck := outcome.Stuck != "" && pool.Rolls
	planned := compare.PlannedUpgrade{
		Refused:     outcome.Refused && !rollsUntilStuck,
		Undecided:   outcome.Undecided != "",
		Upgrades:    pool.Rolls,
		VersionEdit: rollout.Cause{Path: pool.Field, From: pool.From, To: pool.To, Position: pool.Position},
		Manual:      pool.Manual,
	}
	for _, stay := range outcome.Stays {
		if stay.Uncertain && !pool.Rolls && stay.Pool == pool.Kind+"/"+pool.Pool {
			field := c.New.Get("spec", "topology", "version")
			planned.MayIgnorePin = true
			planned.VersionEdit = rollout.Cause{Path: field.Path(), From: stay.Version.String(), To: c.To().String(), Position: c.New.At(field)}
		}
	}
	return planned
}
