package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/delivered"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/references"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/size"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/syncplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// If a commit edits both a chart in git and its values, the cluster can get the one without the other
// (a pipeline.MixedState). This file gives the pools a verdict in each such state. A pool that fares
// worse there than in the head becomes unknown.

// chartOrderID is the ID of the "not evaluated" note about such a pool.
const chartOrderID = "chart-and-values"

var (
	oldChartStays = wording.Phrase{
		Key:  "%s keeps its old chart and gets the new values",
		Text: "the chart's version does not change, so Flux upgrades %s with the old chart and the new values",
	}
	newChartFirst = wording.Phrase{
		Key:  "%s can get its new chart before the new values",
		Text: "%s can get the new chart before it gets the new values",
	}
)

const (
	bumpAdvice = "raise the version in the chart's Chart.yaml"
	// splitAdvice has both orders, because the verdicts do not show which of the two edits was made.
	splitAdvice = "use two commits, and let the first sync before you merge the second " +
		"(to rename a value, first commit a chart that has a higher version and reads both names, and then the values; " +
		"to keep an old default, first commit the values, and then the chart with a higher version)"
)

// harm ranks what a verdict means for existing machines.
type harm int

const (
	machinesStay harm = iota
	machinesReplaced
	machinesDeleted
)

func harmOf(r *rollout.Rollout) harm {
	switch {
	case !gate.NeedsApproval(*r):
		return machinesStay
	case r.How == rollout.Deleted:
		return machinesDeleted
	}
	return machinesReplaced
}

// mixedVerdict is a pool that may lose machines in a mixed state.
type mixedVerdict struct {
	pool    verdict.Pool
	target  target.Key
	order   pipeline.ChartOrder
	release string
	// scaleDown is nil unless the pool gets a size that deserves the warning rollout/scale-down.
	scaleDown *size.Risk
	advice    string
}

// evaluateMixedStates lists the pools that may lose machines through a release with mixed output.
func evaluateMixedStates(change *pipeline.Change, unrendered references.Unrendered, options Options) ([]mixedVerdict, error) {
	var out []mixedVerdict
	for _, state := range pipeline.MixedStates(change) {
		kapp := newKapp(state.Change)
		for _, plan := range state.Change.Scopes {
			in, err := prepare(state.Change, plan, kapp, options)
			if err != nil {
				return nil, err
			}

			result := evaluateManagementCluster(in, nil, unrendered, kapp, options)
			sizes := size.NewReader(in.mgmt)
			for _, p := range result.Pools(in.mgmt.Desired, in.mgmt.Base) {
				definition := plan.Outcome(verdict.DefinitionOf(p.Rollout))
				_, scaleDown := sizes.ScaleDown(p.Rollout)
				if definition != nil && (harmOf(p.Rollout) != machinesStay || scaleDown != nil) {
					out = append(out, mixedVerdict{pool: p, target: definition.Target, order: state.Order, release: releaseBehind(p, plan, state), scaleDown: scaleDown})
				}
			}
		}
	}
	return out, nil
}

// releaseBehind names the release with mixed output that delivers a pool or one of its inputs. If the
// pool is affected in another way, as through its Namespace, it names the candidates.
func releaseBehind(p verdict.Pool, plan *pipeline.Scope, state pipeline.MixedState) string {
	for _, ref := range append([]model.Reference{verdict.DefinitionOf(p.Rollout)}, p.Inputs...) {
		o := plan.Outcome(ref)
		if o != nil && len(o.RenderedInBase) > 0 && slices.Contains(state.Releases, o.RenderedInBase[0].Unit.ID) {
			return o.RenderedInBase[0].Unit.String()
		}
	}
	return lists.JoinAtMost(lists.Map(state.Releases, render.ID.String), 2)
}

// worseThanHead selects the mixed verdicts that do more to a pool than the head does, and gives them
// their advice. A verdict can be in both lists.
func worseThanHead(in mgmtInput, sizes *size.Reader, pools []verdict.Pool) (rollouts, scaleDowns []mixedVerdict) {
	if len(in.mixed) == 0 {
		return nil, nil
	}
	inHead := indexPools(pools)
	rollouts = lists.Filter(in.mixed, func(m mixedVerdict) bool { return m.isWorseThanHead(in.mgmt, inHead) })
	scaleDowns = lists.Filter(in.mixed, func(m mixedVerdict) bool { return m.isSmallerThanHead(in.mgmt, sizes, inHead) })

	isHypothetical := func(m mixedVerdict) bool { return m.order == pipeline.NewChartFirstIfBumped }
	// A bump reaches the other management clusters too, whose intended rollouts are not known here.
	elsewhere := lists.Filter(in.mixed, func(m mixedVerdict) bool { return !m.existsIn(in.mgmt) })
	bumpIsSafe := !slices.ContainsFunc(slices.Concat(rollouts, scaleDowns, elsewhere), isHypothetical)

	withAdvice := func(m mixedVerdict) (mixedVerdict, bool) {
		m.advice = splitAdvice
		if m.order == pipeline.OldChartStays && bumpIsSafe {
			m.advice = bumpAdvice
		}
		return m, !isHypothetical(m)
	}
	return lists.FilterMap(rollouts, withAdvice), lists.FilterMap(scaleDowns, withAdvice)
}

func indexPools(pools []verdict.Pool) map[verdict.Key]verdict.Pool {
	byKey := map[verdict.Key]verdict.Pool{}
	for _, p := range pools {
		byKey[verdict.KeyOf(p.Rollout)] = p
	}
	return byKey
}

// withMixedVerdicts makes each pool unknown that fares worse in a mixed state. It records possible
// deletions in remarks, and returns the notes with one more for each such pool, which has the advice.
func withMixedVerdicts(in mgmtInput, worse []mixedVerdict, pools []verdict.Pool, remarks delivered.Remarks, notes []model.NotEvaluated) ([]verdict.Pool, []model.NotEvaluated) {
	if len(worse) == 0 {
		return pools, notes
	}

	inHead := indexPools(pools)
	for _, m := range worse {
		key, ref := verdict.KeyOf(m.pool.Rollout), verdict.DefinitionOf(m.pool.Rollout)
		if _, hasVerdict := inHead[key]; !hasVerdict {
			inHead[key] = unchangedPool(*m.pool.Rollout)
			pools = append(pools, inHead[key])
		}
		m.amend(inHead[key])

		if m.pool.How == rollout.Deleted {
			remarks.MayBeDeleted[key] = true
			remarks.DeletionRemedies[ref] = `follow the advice under "next" or "not evaluated"`
			notes = delivered.WithoutDeletionNote(notes, ref)
		}
		object := syncplan.LastManifest(in.mgmt.SyncPlan.Outcome(ref))
		notes = append(notes, model.NotEvaluated{ID: chartOrderID, Object: object.Ref(), Because: m.reason().String(), How: m.advice})
	}
	verdict.Sort(pools)
	return pools, notes
}

func (m mixedVerdict) existsIn(mgmt management.Cluster) bool {
	definition := mgmt.OutcomeOfPool(m.pool.Rollout)
	if definition == nil || definition.Target != m.target {
		return false
	}
	return len(definition.Old) > 0 && mgmt.ShouldReport(definition.Old[0])
}

// isWorseThanHead reports whether the pool exists in the management cluster of sides, and the mixed
// state does more to it than the head intends.
func (m mixedVerdict) isWorseThanHead(mgmt management.Cluster, inHead map[verdict.Key]verdict.Pool) bool {
	if harmOf(m.pool.Rollout) == machinesStay || !m.existsIn(mgmt) {
		return false
	}

	definition := mgmt.OutcomeOfPool(m.pool.Rollout)
	head, hasVerdict := inHead[verdict.KeyOf(m.pool.Rollout)]
	switch {
	case !hasVerdict:
		return len(definition.Desired) > 0
	case head.Rolls == rollout.Refused:
		return false
	case apply.MayBePrunedEarly(definition): // the head's verdict is about the same state, but lacks the advice
		return m.pool.How == rollout.Deleted
	}
	return harmOf(m.pool.Rollout) > harmOf(head.Rollout)
}

func (m mixedVerdict) reason() wording.Reason {
	if m.order == pipeline.OldChartStays {
		return oldChartStays.With(m.release)
	}
	return newChartFirst.With(m.release)
}

// amend revises the verdict of the head. One that is as strict already stays, since baselines store its reason.
func (m mixedVerdict) amend(head verdict.Pool) {
	if harmOf(head.Rollout) >= harmOf(m.pool.Rollout) {
		return
	}
	if harmOf(head.Rollout) == machinesReplaced && head.Rolls == rollout.Yes {
		return // the rollout is certain, and the note tells of the deletion
	}

	causes := slices.Clone(m.pool.Because)
	if m.pool.How == rollout.Deleted && len(causes) > 0 {
		causes[0].Via = []string{m.reason().String()}
	}
	head.Because = causes
	head.Machines, head.Most = m.pool.Machines, m.pool.Most
	head.Why, head.WhyKey, head.UnderWay = "", "", false
	head.Revise(verdict.Revision{Rolls: rollout.Unknown, How: m.pool.How, Reason: m.reason(), Edits: causes})
}
