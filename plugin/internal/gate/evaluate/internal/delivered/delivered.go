// Package delivered adds to the verdicts what the rules cannot see in two snapshots: what Flux, Argo CD
// or Helm deletes or recreates, and values that cannot be read. Package apply has decided that for each
// object; this package carries it over to the pools.
package delivered

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Amend corrects the verdicts of the pools by what Flux, Argo CD or Helm does to their objects.
func Amend(in Input) Result {
	mgmt := in.Mgmt
	if len(mgmt.SyncPlan.Outcomes()) == 0 { // plain input is delivered by no tool
		return Result{Pools: in.Pools, RuleResult: in.RuleResult}
	}

	// The rules could only guess what becomes of a removed pool.
	result := in.RuleResult
	result.NotEvaluated = slices.DeleteFunc(result.NotEvaluated, func(n model.NotEvaluated) bool { return n.ID == removedID })
	result.Findings = append(result.Findings, unstableObjects(mgmt)...)
	result.Findings = append(result.Findings, lists.Map(HiddenSizes(mgmt), HiddenSize.Warning)...)

	// Everything that may lose machines needs a verdict before it can be marked as deleted.
	pools := slices.Concat(in.Pools, verdictsForDeletedObjects(mgmt))
	pools = in.WithoutOutput.withoutPools(mgmt.SyncPlan, pools)
	nameHostedClusters(mgmt.SyncPlan, pools)

	remarks, notes := reviseVerdicts(mgmt, pools, in.Refused)
	result.NotEvaluated = append(result.NotEvaluated, notes...)
	remarks.Notes = keptPoolNotes(mgmt, pools)
	return Result{Pools: withoutClustersLackingTopology(mgmt.SyncPlan, pools), RuleResult: result, Remarks: remarks}
}

// Input is what the rules said about one management cluster.
type Input struct {
	Mgmt management.Cluster
	// Amend modifies Pools and RuleResult; read those of its Result afterwards.
	Pools      []verdict.Pool
	RuleResult model.Result
	// Refused are the objects whose update the API server refuses.
	Refused map[model.Reference]bool
	// WithoutOutput are the releases that no longer render. Their pools only look deleted.
	WithoutOutput UnitsWithoutOutput
}

// Result is the input after the amendments.
type Result struct {
	Pools      []verdict.Pool
	RuleResult model.Result
	Remarks    Remarks
}

// Remarks are what the gate and the report need to know beside the verdicts.
type Remarks struct {
	// MayBeDeleted has the pools that may be deleted, also if their verdict is that they roll.
	MayBeDeleted map[verdict.Key]bool
	// Remedies say, for a pool or the Cluster whose topology has it, how to supply the values that leave its verdict unknown.
	Remedies map[model.Reference]string
	// DeletionRemedies replace the usual advice for a pool that may be deleted. They have the same keys.
	DeletionRemedies map[model.Reference]string
	// Notes name the pools that stay in the cluster without a manifest.
	Notes []string
}

// removedID is the ID of the "not evaluated" note for a possible deletion.
const removedID = "removed"

// reviseVerdicts applies the first case that fits to each pool, and returns a note for each that becomes unknown.
func reviseVerdicts(mgmt management.Cluster, pools []verdict.Pool, refused map[model.Reference]bool) (Remarks, []model.NotEvaluated) {
	deletions := newDeletions(mgmt.SyncPlan, pools, refused)
	hiddenChanges := hiddenChangesByDependent(mgmt.SyncPlan)

	remarks := Remarks{
		MayBeDeleted:     map[verdict.Key]bool{},
		Remedies:         map[model.Reference]string{},
		DeletionRemedies: map[model.Reference]string{},
	}
	var notes []model.NotEvaluated
	for _, p := range pools {
		ref := verdict.DefinitionOf(p.Rollout)
		outcome := mgmt.SyncPlan.Outcome(ref)
		deletion := deletions.deletionOfMachines(p.Rollout)
		hiddenChange := hiddenChanges[ref]
		conditional := conditionalCause(mgmt, p.Rollout, ref)

		switch {
		case deletion.isCertain():
			markDeleted(p, deletion)
		case deletion.isOnlyPossible():
			markMayBeDeleted(p, deletion)
			remarks.MayBeDeleted[verdict.KeyOf(p.Rollout)] = true
			remarks.DeletionRemedies[ref] = deletion.object.DeletionRemedy
			notes = append(notes, possibleDeletionNote(deletion))
		case hiddenChange != nil && claimsMachinesStay(p, outcome): // An encrypted value changes, for example.
			p.Revise(verdict.Revision{Rolls: rollout.Unknown, How: p.How, Reason: hiddenChange.WhyMayChange})
			remarks.Remedies[ref] = hiddenChange.Remedy
			notes = append(notes, hiddenValueNote(hiddenChange))
		case conditional != nil: // The rollout depends on an unknown fact, such as the version of Helm.
			p.Revise(verdict.Revision{Rolls: rollout.Unknown, How: p.How, Reason: conditional.Condition.Reason})
			remarks.Remedies[ref] = conditional.Condition.Remedy
			notes = append(notes, conditionNote(conditional))
		case p.Rolls == rollout.Unknown && cannotRoll(mgmt, p.Rollout, outcome):
			p.Revise(verdict.Revision{Rolls: rollout.No, Reason: wording.Unstored("it is new, or none of its inputs changed")})
		}
	}
	return remarks, notes
}
