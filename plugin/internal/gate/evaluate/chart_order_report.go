package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/delivered"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/syncplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// withPartialSyncRollouts reports the pools that are at risk halfway through a sync.
//
// Suppose that a commit renames a value both in a chart and in its HelmRelease. The finished sync (the head)
// changes no pool. But Flux may combine the old chart with the new values, which renders no pool at all.
//
// worse has the verdicts for such a state, and pools those for the head. A milder verdict in pools becomes
// "unknown", and each pool at risk gets a note with advice. Possible deletions are added to remarks, for the gate.
func withPartialSyncRollouts(in mgmtInput, worse []partialSyncVerdict, pools []verdict.Pool, remarks delivered.Remarks, notes []model.NotEvaluated) ([]verdict.Pool, []model.NotEvaluated) {
	if len(worse) == 0 {
		return pools, notes
	}

	inHead := indexPools(pools)
	for _, partial := range worse {
		key, ref := verdict.KeyOf(partial.pool.Rollout), verdict.DefinitionOf(partial.pool.Rollout)
		if _, hasVerdict := inHead[key]; !hasVerdict { // An unchanged pool may not be listed yet.
			inHead[key] = unchangedPool(*partial.pool.Rollout)
			pools = append(pools, inHead[key])
		}
		partial.amend(inHead[key])

		if partial.pool.How == rollout.Deleted {
			remarks.MayBeDeleted[key] = true
			remarks.DeletionRemedies[ref] = `follow the advice under "next" or "not evaluated"`
			notes = delivered.WithoutDeletionNote(notes, ref)
		}
		object := syncplan.LastManifest(in.mgmt.SyncPlan.Outcome(ref))
		notes = append(notes, model.NotEvaluated{ID: chartOrderID, Object: object.Ref(), Because: partial.reason().String(), How: partial.advice})
	}
	verdict.Sort(pools)
	return pools, notes
}

// amend makes the head's verdict unknown, with the causes and size of the partial sync. It edits the
// verdict in place, since a verdict.Pool embeds a pointer to its Rollout.
//
// Harm rises from none through replacement to deletion. A verdict with as much harm stays as it is,
// because users' baselines match findings by their reason.
func (partial partialSyncVerdict) amend(head verdict.Pool) {
	if harmOf(head.Rollout) >= harmOf(partial.pool.Rollout) {
		return
	}
	if harmOf(head.Rollout) == machinesReplaced && head.Rolls == rollout.Yes {
		return // the rollout is certain, and the note tells of the deletion
	}

	causes := slices.Clone(partial.pool.Because)
	if partial.pool.How == rollout.Deleted && len(causes) > 0 {
		causes[0].Via = []string{partial.reason().String()} // how the edit reaches the machines
	}
	head.Because = causes
	head.Machines = partial.pool.Machines
	head.Most = partial.pool.Most                        // the autoscaler's maximum
	head.Why, head.WhyKey, head.UnderWay = "", "", false // The head's explanation no longer applies.
	head.Revise(verdict.Revision{Rolls: rollout.Unknown, How: partial.pool.How, Reason: partial.reason(), Edits: causes})
}

func (partial partialSyncVerdict) reason() wording.Reason {
	if partial.order == pipeline.OldChartStays {
		return oldChartStays.With(partial.release)
	}
	return newChartFirst.With(partial.release)
}

// chartOrderID is the ID of the "not evaluated" note about such a pool.
const chartOrderID = "chart-and-values"
