package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/references"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/size"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// A commit can reach a unit in steps. Suppose that it renames a value in a chart and in its HelmRelease, so
// that the head renders the same pools as the base. If the release gets only one of the two edits, which is
// an intermediate state, the chart misses its value, and may roll or delete a pool. This file evaluates such
// states, and finds the pools that fare worse there than in the head.

// evaluateIntermediateStates lists the pools that may lose machines in an intermediate state.
func evaluateIntermediateStates(change *pipeline.Change, unrendered references.Unrendered, options Options) ([]intermediateVerdict, error) {
	var out []intermediateVerdict
	for _, state := range change.IntermediateStates {
		kapp := newKapp(state.Change)
		for _, scope := range scopesOfState(state, change) {
			in, err := prepare(state.Change, scope, kapp, options)
			if err != nil {
				return nil, err
			}

			in.isIntermediateState = true
			result := evaluateManagementCluster(in, nil, unrendered, kapp, options)
			sizes := size.NewReader(in.mgmt)
			for _, p := range result.Pools(in.mgmt.Desired, in.mgmt.Base) {
				outcome := scope.Outcome(verdict.DefinitionOf(p.Rollout))
				_, scaleDown := sizes.ScaleDown(p.Rollout)
				mayLoseMachines := harmOf(p.Rollout) != machinesStay || scaleDown != nil || p.ScaledDown > 0
				if outcome != nil && mayLoseMachines {
					out = append(out, intermediateVerdict{
						pool: p, entry: outcome.Entry, StateClass: state.StateClass,
						unitStates: unitStatesBehind(p, scope, state), scaleDown: scaleDown,
					})
				}
			}
		}
	}
	return out, nil
}

// scopesOfState lists the management clusters of a state, and those of their alternatives that have a definition
// which the head lacks. The others are judged with the head.
func scopesOfState(state pipeline.IntermediateState, head *pipeline.Change) []*pipeline.Scope {
	alternativesOf := func(s *pipeline.Scope) []pipeline.Alternative { return s.Alternatives }
	inHead := lists.FlatMap(lists.FlatMap(head.Scopes, alternativesOf), func(a pipeline.Alternative) []*apply.Outcome { return a.Definitions })
	isOnlyInState := func(o *apply.Outcome) bool {
		return !slices.ContainsFunc(inHead, func(other *apply.Outcome) bool {
			return other.Reference == o.Reference && slices.EqualFunc(other.Desired, o.Desired, manifest.Equal)
		})
	}
	further := lists.FilterMap(lists.FlatMap(state.Change.Scopes, alternativesOf), func(a pipeline.Alternative) (*pipeline.Scope, bool) {
		return a.Scope, slices.ContainsFunc(a.Definitions, isOnlyInState)
	})
	return slices.Concat(state.Change.Scopes, further)
}

// intermediateVerdict is a pool that may lose machines in an intermediate state.
type intermediateVerdict struct {
	pool verdict.Pool
	pipeline.StateClass
	// entry has the definitions of the pool in that state.
	entry *target.Entry
	// unitStates has the state that causes the verdict, or else all that may.
	unitStates []pipeline.UnitState
	// scaleDown is nil unless the pool gets a size that deserves the warning rollout/scale-down.
	scaleDown *size.Risk
	advice    string
}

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

// unitStatesBehind finds the state of the unit that delivers a pool or one of its inputs. If the pool is affected
// in another way, as through its Namespace, it returns those of all units.
func unitStatesBehind(p verdict.Pool, scope *pipeline.Scope, state pipeline.IntermediateState) []pipeline.UnitState {
	for _, ref := range append([]model.Reference{verdict.DefinitionOf(p.Rollout)}, p.Inputs...) {
		o := scope.Outcome(ref)
		if o == nil || len(o.RenderedInBase) == 0 {
			continue
		}
		for i, unitState := range state.UnitStates {
			if o.RenderedInBase[0].Unit.IsWithin(unitState.Unit.OtherSide.Unit) {
				return state.UnitStates[i : i+1]
			}
		}
	}
	return state.UnitStates
}

// worseThanHead selects the verdicts of intermediate states that do more to a pool than the head does, and gives them
// their advice. A verdict can be in both lists.
func worseThanHead(in mgmtInput, sizes *size.Reader, pools []verdict.Pool) (rollouts, scaleDowns []intermediateVerdict) {
	if len(in.intermediateVerdicts) == 0 {
		return nil, nil
	}
	inHead := indexPools(pools)
	rollouts = lists.Filter(in.intermediateVerdicts, func(intermediate intermediateVerdict) bool { return intermediate.isWorseThanHead(in.mgmt, inHead) })
	scaleDowns = lists.Filter(in.intermediateVerdicts, func(intermediate intermediateVerdict) bool {
		return intermediate.isSmallerThanHead(in.mgmt, sizes, inHead)
	})

	// A higher chart version reaches the other management clusters too. What the head intends there is not
	// known here, so any loss of their machines speaks against it.
	elsewhere := lists.Filter(in.intermediateVerdicts, func(intermediate intermediateVerdict) bool { return !intermediate.existsIn(in.mgmt) })
	bumpWouldHarm := slices.ContainsFunc(slices.Concat(rollouts, scaleDowns, elsewhere), intermediateVerdict.assumesVersionBump)
	return realStatesWithAdvice(rollouts, bumpWouldHarm), realStatesWithAdvice(scaleDowns, bumpWouldHarm)
}

// assumesVersionBump is true for what would happen if the user raised the chart's version, which the change
// does not do. Such a verdict serves only to choose the advice.
func (intermediate intermediateVerdict) assumesVersionBump() bool {
	return intermediate.Order == pipeline.NewChartFirstIfBumped
}

func realStatesWithAdvice(verdicts []intermediateVerdict, bumpWouldHarm bool) []intermediateVerdict {
	var out []intermediateVerdict
	for _, intermediate := range verdicts {
		if intermediate.assumesVersionBump() {
			continue
		}
		switch {
		case intermediate.Order == pipeline.OtherOrder:
			intermediate.advice = apply.StepsAdvice
		case intermediate.Order == pipeline.OldChartStays && !bumpWouldHarm:
			intermediate.advice = bumpAdvice
		default:
			intermediate.advice = splitAdvice
		}
		out = append(out, intermediate)
	}
	return out
}

func indexPools(pools []verdict.Pool) map[verdict.Key]verdict.Pool {
	byKey := map[verdict.Key]verdict.Pool{}
	for _, p := range pools {
		byKey[verdict.KeyOf(p.Rollout)] = p
	}
	return byKey
}

func (intermediate intermediateVerdict) existsIn(mgmt management.Cluster) bool {
	outcome := mgmt.OutcomeOfPool(intermediate.pool.Rollout)
	if outcome == nil || !isInSameCluster(outcome.Entry, intermediate.entry) {
		return false
	}
	return len(outcome.Old) > 0 && mgmt.ShouldReport(outcome.Old[0])
}

// isInSameCluster reports whether two entries of one name are in one management cluster. A state that lacks a repeated pool
// has other targets than the head, so a common definition in the base counts too.
func isInSameCluster(a, b *target.Entry) bool {
	return a.Target == b.Target || slices.ContainsFunc(a.RenderedInBase, func(old target.DeliveredObject) bool {
		return slices.ContainsFunc(b.RenderedInBase, func(other target.DeliveredObject) bool {
			return other.Unit.Unit == old.Unit.Unit && other.Object == old.Object
		})
	})
}

// isWorseThanHead reports whether the pool exists in the management cluster, and the partial
// sync does more to it than the head intends.
func (intermediate intermediateVerdict) isWorseThanHead(mgmt management.Cluster, inHead map[verdict.Key]verdict.Pool) bool {
	if harmOf(intermediate.pool.Rollout) == machinesStay || !intermediate.existsIn(mgmt) {
		return false
	}

	outcome := mgmt.OutcomeOfPool(intermediate.pool.Rollout)
	head, hasVerdict := inHead[verdict.KeyOf(intermediate.pool.Rollout)]
	switch {
	case !hasVerdict:
		return len(outcome.Desired) > 0 // The head keeps the pool as it is.
	case head.Rolls == rollout.Refused:
		return false
	case apply.MayBePrunedEarly(outcome):
		// The head's verdict already warns that an intermediate state may delete the pool, but lacks the advice for a chart.
		return intermediate.pool.How == rollout.Deleted && intermediate.unitStates[0].Unit.Chart != ""
	}
	return harmOf(intermediate.pool.Rollout) > harmOf(head.Rollout)
}
