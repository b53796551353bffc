package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/delivery"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/delivered"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/syncplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// withIntermediateRollouts reports the pools that are at risk halfway through a sync.
//
// Suppose that a commit renames a value both in a chart and in its HelmRelease. The finished sync (the head)
// changes no pool. But Flux may combine the old chart with the new values, which renders no pool at all.
//
// worse has the verdicts for such a state, and pools those for the head. A milder verdict in pools becomes
// "unknown", and each pool at risk gets a note with advice. Possible deletions are added to remarks, for the gate.
func withIntermediateRollouts(in mgmtInput, worse []intermediateVerdict, pools []verdict.Pool, remarks delivered.Remarks, notes []model.NotEvaluated) ([]verdict.Pool, []model.NotEvaluated) {
	if len(worse) == 0 {
		return pools, notes
	}

	inHead := indexPools(pools)
	reported := map[verdict.Key]harm{}
	for _, intermediate := range worse {
		key, ref := verdict.KeyOf(intermediate.pool.Rollout), verdict.DefinitionOf(intermediate.pool.Rollout)
		if harmOf(intermediate.pool.Rollout) <= reported[key] {
			continue // An earlier state does as much.
		}
		reported[key] = harmOf(intermediate.pool.Rollout)
		if _, hasVerdict := inHead[key]; !hasVerdict { // An unchanged pool may not be listed yet.
			inHead[key] = unchangedPool(*intermediate.pool.Rollout)
			pools = append(pools, inHead[key])
		}
		intermediate.amend(inHead[key])

		note := intermediate.note(in.mgmt)
		if intermediate.pool.How == rollout.Deleted {
			if inHead[key].How != rollout.Deleted { // The verdict tells only of the rollout.
				note.Because += "; in that state, the pool is deleted"
			}
			remarks.MayBeDeleted[key] = true
			remarks.DeletionRemedies[ref] = model.FollowNotes()
			notes = delivered.WithoutDeletionNote(notes, ref)
		}
		notes = append(notes, note)
	}
	verdict.Sort(pools)
	return pools, notes
}

// amend makes the head's verdict unknown, with the causes and size of the intermediate state. It edits the
// verdict in place, since a verdict.Pool embeds a pointer to its Rollout.
//
// Harm rises from none through replacement to deletion. A verdict with as much harm stays as it is,
// because users' baselines match findings by their reason.
func (intermediate intermediateVerdict) amend(head verdict.Pool) {
	if harmOf(head.Rollout) >= harmOf(intermediate.pool.Rollout) {
		return
	}
	if harmOf(head.Rollout) == machinesReplaced && head.Rolls == rollout.Yes {
		return // the rollout is certain, and the note tells of the deletion
	}

	causes := slices.Clone(intermediate.pool.Because)
	if intermediate.pool.How == rollout.Deleted && len(causes) > 0 {
		causes[0].Via = []string{intermediate.reason().String()} // how the edit reaches the machines
	}
	head.Because = causes
	head.Machines = intermediate.pool.Machines
	head.Most = intermediate.pool.Most                   // the autoscaler's maximum
	head.Why, head.WhyKey, head.UnderWay = "", "", false // The head's explanation no longer applies.
	head.Revise(verdict.Revision{Rolls: rollout.Unknown, How: intermediate.pool.How, Reason: intermediate.reason(), Edits: causes})
}

func (intermediate intermediateVerdict) note(mgmt management.Cluster) model.NotEvaluated {
	object := syncplan.LastManifest(mgmt.OutcomeOfPool(intermediate.pool.Rollout))
	return model.NotEvaluated{ID: model.IntermediateStateNoteID, Object: object.Ref(), Because: intermediate.reason().String(), How: intermediate.advice}
}

var (
	oldChartStays = wording.Phrase{
		Key:  "%s keeps its old chart and gets the new values",
		Text: "the chart's version does not change, so Flux upgrades %s with the old chart and the new values",
	}
	newChartFirst = wording.Phrase{
		Key:  "%s can get its new chart before the new values",
		Text: "%s can get the new chart before it gets the new values",
	}
	inputFirst = wording.Phrase{
		Key:  "%s can get %s before %s",
		Text: "%s can get %s before it gets %s",
	}
	newFiles   = wording.New("the new files", "the new files")
	newSpec    = wording.New("its new spec", "its own new spec")
	editOf     = wording.Phrase{Key: "the edit of %s %s", Text: "the edit of %s %s"}
	otherEdits = wording.New("the other edits", "the other edits")
	oneEdit    = wording.New("one edit", "one edit")
)

func (intermediate intermediateVerdict) reason() wording.Reason {
	units := lists.JoinAtMost(lists.Map(intermediate.unitStates, func(unitState pipeline.UnitState) string { return unitState.Unit.String() }), 2)
	switch {
	case intermediate.Order == pipeline.OldChartStays:
		return oldChartStays.With(units)
	case intermediate.Order == pipeline.NewChartFirst:
		return newChartFirst.With(units)
	case len(intermediate.unitStates) > 1:
		return inputFirst.With(units, oneEdit, otherEdits)
	}
	unitState := intermediate.unitStates[0]
	return inputFirst.With(units, describeInput(unitState.Arrived[len(unitState.Arrived)-1]), describeInput(unitState.Missing[0]))
}

func describeInput(in apply.Input) wording.Reason {
	switch in.Kind {
	case apply.Files:
		return newFiles
	case apply.Definition:
		return newSpec
	case apply.Values, apply.Source:
	}
	return editOf.With(in.Object.Kind, in.Object.Name)
}

// warnOfIgnoredChartEdits warns once of each chart of pools that is edited without a new version. It omits a
// chart whose old version harms a pool now, since the advice for that pool knows whether a new version is safe.
func warnOfIgnoredChartEdits(change *pipeline.Change, mgmtResults []mgmtResult) model.Result {
	reported := map[string]bool{}
	for _, evaluated := range mgmtResults {
		for _, intermediate := range evaluated.harmfulStates {
			if u := intermediate.unitStates[0].Unit; intermediate.Order == pipeline.OldChartStays {
				reported[render.IgnoredChartEdit(u.OtherSide.Unit, u.Unit)] = true
			}
		}
	}

	var result model.Result
	for _, u := range target.DeliveredUnits(change.Units.Head) {
		if u.OtherSide == nil || !u.Changed() || !u.SelectedOnEitherSide() || u.Excluded {
			continue
		}
		if file := render.IgnoredChartEdit(u.OtherSide.Unit, u.Unit); file != "" && !reported[file] && u.LeadsToPools() {
			reported[file] = true
			result.Findings = append(result.Findings, delivery.ChartNotBumped(u.Definition.Object, file))
		}
	}
	return result
}
