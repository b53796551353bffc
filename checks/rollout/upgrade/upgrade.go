// Package upgrade joins the plan of versions with the verdicts about templates, so
// that one change has one answer.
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

// Judged is a change of one Cluster with the answer about it.
type Judged struct {
	*topology.Change
	topology.Outcome
	// Folder is that of its verdicts.
	Folder string
}

// Join gives every part of a topology that owns machines one verdict, and sorts
// them. What the versions do is for the plan to say: it knows pins, annotations and
// the order. What a refused change asks for does not happen. A part without a verdict
// about its template rolls when its version does, and else it is not known. The
// verdicts are changed.
func Join(changes []Judged, verdicts []rollout.Rollout) []rollout.Rollout {
	slices.SortFunc(verdicts, compare)
	all := len(verdicts)
	for _, c := range changes {
		from, _ := slices.BinarySearchFunc(verdicts[:all], c, func(r rollout.Rollout, c Judged) int {
			return cmp.Or(cmp.Compare(r.Namespace, c.New.Namespace), cmp.Compare(r.Cluster, c.New.Name), cmp.Compare(r.Folder, c.Folder))
		})
		verdicts = c.join(verdicts, from, all)
	}

	if len(verdicts) > all {
		slices.SortFunc(verdicts, compare)
	}
	return verdicts
}

func compare(a, b rollout.Rollout) int { return a.Compare(&b) }

// join decides about a Cluster, whose verdicts begin at an index. Those that are
// missing come behind all.
func (c Judged) join(verdicts []rollout.Rollout, from, all int) []rollout.Rollout {
	to := from
	for to < all && c.isSubjectOf(&verdicts[to]) {
		to++
	}

	for _, owner := range c.Owners() {
		i := from
		for i < to && !same(owner, &verdicts[i]) {
			i++
		}
		if i == to {
			i = len(verdicts)
			verdicts = append(verdicts, c.begin(owner))
		}
		decide(&verdicts[i], owner, c.Outcome)
	}
	return verdicts
}

// isSubjectOf reports whether a verdict is about a pool of the Cluster.
func (c Judged) isSubjectOf(r *rollout.Rollout) bool {
	sameName := r.Namespace == c.New.Namespace && r.Cluster == c.New.Name
	return sameName && r.Folder == c.Folder
}

// same reports whether a verdict about the Cluster is about the owner.
func same(o topology.Owner, r *rollout.Rollout) bool {
	if o.Pool == "" {
		return r.Pool == "" && strings.HasSuffix(r.Kind, "ControlPlane")
	}
	return r.Pool == o.Pool && r.Kind == o.Kind
}

func (c Judged) begin(o topology.Owner) rollout.Rollout {
	r := rollout.Rollout{
		Kind: o.Kind, Namespace: c.New.Namespace, Name: o.Name, Cluster: c.New.Name, Folder: c.Folder, Pool: o.Pool,
		Rolls: rollout.Unknown, Machines: o.Machines, Because: []rollout.Cause{},
	}
	if c.Kind == topology.Create || !c.Reported() { // of the others the class has no news
		r.Rolls = rollout.No
	}
	return r
}

func decide(r *rollout.Rollout, owner topology.Owner, o topology.Outcome) {
	template := slices.DeleteFunc(slices.Clone(r.Because), aboutVersion)
	rollsUntilStuck := o.Stuck != "" && owner.Rolls
	rollsByTemplate := r.Rolls == rollout.Yes && len(template) > 0

	switch {
	case r.Beside: // the outcome is that of a change which does not happen
	case o.Refused && !rollsUntilStuck:
		r.Rolls = rollout.Refused
		r.How = ""
		r.Due = time.Time{}
		r.Stuck = false
	case r.ByImage, r.Hosted: // no version changes the answer
	case owner.Rolls && r.Empty():
		r.Rolls = rollout.No
		r.How = ""
		r.Because = []rollout.Cause{}
	case owner.Rolls:
		r.Because = append([]rollout.Cause{{Path: owner.Field, From: owner.From, To: owner.To, Position: owner.Position}}, template...)
		r.Rolls = rollout.Yes
		r.How = cmp.Or(r.How, rollout.Replace)
		if owner.Manual {
			r.How = rollout.OnDelete
		}
	case o.Undecided != "" && !rollsByTemplate:

		r.Rolls = rollout.Unknown
		r.How = ""
	}
}

// aboutVersion reports whether a cause is the version of the topology or a pin.
func aboutVersion(c rollout.Cause) bool {
	return strings.HasPrefix(c.Path, "spec.topology.") && strings.HasSuffix(c.Path, ".version")
}
