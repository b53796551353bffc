package check

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Argo CD does not prune a pool that has an owner. The gate counts such a pool as deleted, and JSON calls that
// unknown. A report for people says what most likely happens, and what is left to do:
//
//	Verdict: needs an approval: removes 1 pool from Argo CD, which most likely leaves 4 machines running
//	...
//	Next
//	  Argo CD does not delete MachineDeployment fleet/web while Cluster shop owns it, ...

func isUnpruned(r rollout.Rollout) bool { return r.Unpruned && mayBeDeleted(r) }

// objectSet has objects by their kind, namespace and name.
type objectSet map[model.ObjectRef]bool

func objectsOf(pools []rollout.Rollout) objectSet {
	set := objectSet{}
	for _, r := range pools {
		set[model.ObjectRef{Kind: r.Kind, Namespace: r.Namespace, Name: r.Name}] = true
	}
	return set
}

func (s objectSet) has(o *model.ObjectRef) bool { return o != nil && s[o.Key()] }

// unprunedObjects leaves out a name that another folder has for a pool which is unknown for another reason.
func unprunedObjects(unknownPools []rollout.Rollout) objectSet {
	set := objectsOf(lists.Filter(unknownPools, isUnpruned))
	for other := range objectsOf(slices.DeleteFunc(slices.Clone(unknownPools), isUnpruned)) {
		delete(set, other)
	}
	return set
}

// isAboutUnpruned recognizes the note that a manual sync may delete such a pool, which the verdict says better.
func (v *Verdict) isAboutUnpruned(n model.NotEvaluated) bool {
	return n.ID == model.RemovalNoteID && v.unprunedObjects.has(n.Object)
}

// unprunedText returns the clause of the verdict about these pools, or "".
func (v *Verdict) unprunedText() string {
	if len(v.unpruned) == 0 {
		return ""
	}
	if areEmpty(v.unpruned) {
		return "removes " + emptyPoolsText(v.unpruned) + " from Argo CD, but most likely not from the cluster"
	}
	return "removes " + PoolCountText(v.unpruned) + " from Argo CD, which most likely leaves " + machineCountText(v.unpruned) + " running"
}

// manualSteps says what the user must do about each pool that Argo CD leaves running.
func (d *Check) manualSteps(style display.Style) []string {
	var steps []string
	for i, note := range d.Notes {
		if d.noteRoles[i] == noteAboutUnpruned {
			steps = append(steps, note)
		}
	}
	return firstOfSeries(steps, style)
}
