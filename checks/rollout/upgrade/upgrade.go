// Package upgrade merges the upgrade plan of a Cluster's topology with the verdicts about its
// templates, so that each pool has one verdict. A change that raises spec.topology.version and edits a
// variable gets both: the plan says which pools the version reaches, and the comparison of the generated
// templates says which pools the variable reaches.
//
// This package is kept for compatibility. New programs should use package plugin.
package upgrade

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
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
	slices.SortFunc(verdicts, compare)
	sortedCount := len(verdicts) // added verdicts come after these, and are not searched
	for _, c := range changes {
		from, _ := slices.BinarySearchFunc(verdicts[:sortedCount], c, func(r rollout.Rollout, c Judged) int {
			return cmp.Or(cmp.Compare(r.Namespace, c.New.Namespace), cmp.Compare(r.Cluster, c.New.Name), cmp.Compare(r.Folder, c.Folder))
		})
		to := from
		for to < sortedCount && c.isSubjectOf(&verdicts[to]) {
			to++
		}
		added := c.applyPlan(verdicts[from:to])
		verdicts = append(verdicts, added...)
	}

	if len(verdicts) > sortedCount {
		slices.SortFunc(verdicts, compare)
	}
	return verdicts
}

func compare(a, b rollout.Rollout) int { return a.Compare(&b) }

// applyPlan updates the existing verdicts of the Cluster's pools in place, and returns new verdicts for
// the pools that have none.
func (c Judged) applyPlan(existing []rollout.Rollout) (added []rollout.Rollout) {
	for _, pool := range c.Owners() {
		verdict := findVerdict(existing, pool)
		if verdict == nil {
			added = append(added, c.newVerdict(pool))
			verdict = &added[len(added)-1]
		}
		applyOutcome(verdict, pool, c.Outcome)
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

func isVerdictFor(o topology.Owner, r *rollout.Rollout) bool {
	if o.Pool == "" {
		return r.Pool == "" && strings.HasSuffix(r.Kind, "ControlPlane")
	}
	return r.Pool == o.Pool && r.Kind == o.Kind
}

func (c Judged) newVerdict(o topology.Owner) rollout.Rollout {
	r := rollout.Rollout{
		Kind: o.Kind, Namespace: c.New.Namespace, Name: o.Name, Cluster: c.New.Name, Folder: c.Folder, Pool: o.Pool,
		Rolls: rollout.Unknown, Machines: o.Machines, Because: []rollout.Cause{},
	}
	if c.Kind == topology.Create || !c.Reported() { // the Cluster is new, or the input has only its class
		r.Rolls = rollout.No
	}
	return r
}

// applyOutcome updates one pool's verdict from the plan. owner is that pool's part of the plan.
func applyOutcome(r *rollout.Rollout, owner topology.Owner, outcome topology.Outcome) {
	templateCauses := slices.DeleteFunc(slices.Clone(r.Because), isVersionCause)
	rollsUntilStuck := outcome.Stuck != "" && owner.Rolls // admission accepts it, and the controller fails later
	rollsByTemplate := r.Rolls == rollout.Yes && len(templateCauses) > 0

	switch {
	case r.Beside: // keep a verdict that is about the edit of the class alone, beside a refused Cluster
	case outcome.Refused && !rollsUntilStuck:
		r.Rolls = rollout.Refused
		r.How = ""
		r.Due = time.Time{}
		r.Stuck = false
	case r.ByImage, r.Hosted: // keep the verdict: the image decides instead of the version, or there are no machines
	case owner.Rolls && r.Empty(): // a pool without machines has nothing to replace
		r.Rolls = rollout.No
		r.How = ""
		r.Because = []rollout.Cause{}
	case owner.Rolls:
		r.Because = append([]rollout.Cause{{Path: owner.Field, From: owner.From, To: owner.To, Position: owner.Position}}, templateCauses...)
		r.Rolls = rollout.Yes
		r.How = cmp.Or(r.How, rollout.Replace)
		if owner.Manual {
			r.How = rollout.OnDelete
		}
	case outcome.Undecided != "" && !rollsByTemplate: // the plan depends on missing input
		r.Rolls = rollout.Unknown
		r.How = ""
	}
}

// isVersionCause reports whether a cause is the version of the topology or a pin.
func isVersionCause(c rollout.Cause) bool {
	return strings.HasPrefix(c.Path, "spec.topology.") && strings.HasSuffix(c.Path, ".version")
}
