// Package delivered adds to the verdicts what the rules cannot see in two snapshots: what Flux,
// Argo CD or Helm deletes or creates again, and values that are hidden. Package apply has decided
// that for each object; this package carries it over to the pools.
package delivered

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/scope"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Input is what the rules said about one management cluster.
type Input struct {
	Sides scope.Sides
	// Pools and Found are used up: read those of the Result afterwards.
	Pools []verdict.Pool
	Found model.Result
	// Refused are the objects whose update the API server refuses.
	Refused map[model.Reference]bool
	Lost    LostUnits
}

// Result is the input as delivery amends it.
type Result struct {
	Pools   []verdict.Pool
	Found   model.Result
	Remarks Remarks
}

// Remarks are what the gate and the report need to know beside the verdicts.
type Remarks struct {
	// MayBeDeleted has the pools that may be deleted, also if their verdict is that they roll.
	MayBeDeleted map[verdict.Key]bool
	// Remedies say how to make a pool known that hidden values leave unknown, by its definition.
	Remedies map[model.Reference]string
	// Notes tell of the pools that stay without a manifest.
	Notes []string
}

// removedID is the id of a possible deletion among what was not evaluated.
const removedID = "removed"

// Amend corrects the verdicts by what happens to the objects behind them.
func Amend(in Input) Result {
	sides := in.Sides
	if len(sides.Delivery.Outcomes()) == 0 { // plain input is delivered by no tool
		return Result{Pools: in.Pools, Found: in.Found}
	}

	// The rules could only guess what becomes of a removed pool.
	found := in.Found
	found.NotEvaluated = slices.DeleteFunc(found.NotEvaluated, func(n model.NotEvaluated) bool { return n.ID == removedID })
	found.Findings = append(found.Findings, unstableObjects(sides)...)
	found.Findings = append(found.Findings, hiddenSizes(sides)...)

	// Everything that may lose machines needs a verdict before it can be marked as deleted.
	pools := slices.Concat(in.Pools, unlistedPools(sides))
	pools = in.Lost.withoutPools(sides.Delivery, pools)
	nameHostedClusters(sides.Delivery, pools)

	remarks, open := revise(sides, pools, in.Refused)
	found.NotEvaluated = append(found.NotEvaluated, open...)
	remarks.Notes = keptPools(sides, pools)
	return Result{Pools: withoutPlainClusters(sides.Delivery, pools), Found: found, Remarks: remarks}
}

// revise applies to each pool the first rule that fits, and lists what that leaves open.
func revise(sides scope.Sides, pools []verdict.Pool, refused map[model.Reference]bool) (Remarks, []model.NotEvaluated) {
	deletions := newDeletions(sides.Delivery, pools, refused)
	doubts := doubtsByUser(sides.Delivery)

	remarks := Remarks{MayBeDeleted: map[verdict.Key]bool{}, Remedies: map[model.Reference]string{}}
	var open []model.NotEvaluated
	for _, p := range pools {
		ref := verdict.DefinitionOf(p.Rollout)
		own := sides.Delivery.Outcome(ref)
		owner := deletions.deletedOwner(p.Rollout)
		doubt := doubts[ref]
		conditional := conditionalCause(sides, p.Rollout, ref)

		switch {
		case owner.action >= apply.Delete:
			markDeleted(p, owner)
		case owner.action == apply.MayDelete:
			markMayBeDeleted(p, owner)
			remarks.MayBeDeleted[verdict.KeyOf(p.Rollout)] = true
			open = append(open, possibleDeletion(owner))
		case doubt != nil && keepsExistingMachines(p, own):
			p.Revise(verdict.Revision{Rolls: rollout.Unknown, How: p.How, Reason: doubt.Doubt})
			remarks.Remedies[ref] = doubt.Remedy
			open = append(open, hiddenValue(doubt))
		case conditional != nil:
			p.Revise(verdict.Revision{Rolls: rollout.Unknown, How: p.How, Reason: conditional.Condition.Reason})
			remarks.Remedies[ref] = conditional.Condition.Remedy
			open = append(open, unknownCondition(conditional))
		case p.Rolls == rollout.Unknown && cannotRoll(sides, p.Rollout, own):
			p.Revise(verdict.Revision{Rolls: rollout.No, Reason: "it is new, or none of its inputs changed"})
		}
	}
	return remarks, open
}
