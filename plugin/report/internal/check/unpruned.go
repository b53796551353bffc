package check

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/said"
)

// Argo CD does not prune a pool that has an owner. The gate counts such a pool as deleted, and JSON calls that
// unknown. A report for people says what most likely happens, and what is left to do:
//
//	Verdict: removes 1 pool from Argo CD, which most likely leaves 4 machines running
//	  to do: Argo CD does not delete MachineDeployment fleet/web while Cluster shop owns it, ...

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

func (s objectSet) has(o *model.ObjectRef) bool { return o != nil && s[objectKey(o)] }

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
	return n.ID == "removed" && v.unprunedObjects.has(n.Object)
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

// recordUnpruned keeps the cause of each pool from repeating the verdict. If other pools may really be deleted,
// their causes stay whole, because only those tell them apart.
func (v *Verdict) recordUnpruned(record *said.Record) {
	if slices.ContainsFunc(slices.Concat(v.unknown.pools, v.unknown.emptyPools), mayBeDeleted) {
		return
	}
	for _, r := range v.unpruned {
		record.Abbreviate(apply.KeepsRunningUntilDeleted(r.Kind), "")
	}
}

// ManualSteps says what the user must do about each pool that Argo CD leaves running. They follow the verdict.
func ManualSteps(d *Check, record *said.Record, style display.Style) []string {
	var steps []string
	for i, note := range d.Notes {
		if d.noteRoles[i] != noteAboutUnpruned {
			continue
		}
		steps = append(steps, record.Abbreviated(note))
		if strings.Contains(note, apply.DeleteByHand) {
			record.Abbreviate(apply.DeleteByHand, ". Delete it on the same conditions")
		}
	}
	return firstOfSeries(steps, style)
}
