package pipeline

import (
	"cmp"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A commit may edit both a chart and the values of a release, but the cluster gets the two separately. If
// the commit renames the value "pools" to "groups" in both places, base and head render the same pools,
// but the old chart with the new values renders none. This file compares the base with such intermediate states.

// IntermediateState is the head, except that some units are still on their way there.
type IntermediateState struct {
	StateClass
	// Change compares the base with this state.
	Change *Change
	// UnitStates has one state for each of those units.
	UnitStates []UnitState

	outputs intermediateOutputs
}

// intermediateOutputs maps a unit of the head to the same unit with some inputs of the base.
type intermediateOutputs map[*render.Unit]*render.Unit

// findIntermediateStates compares the base with every state of every unit. It must be called once the changed units
// are rendered.
func (c *Change) findIntermediateStates(options apply.Options, singleCluster bool) (states []IntermediateState, unrendered []UnrenderedState) {
	order := apply.NewSyncOrder(c.Units.Base)
	for _, head := range target.DeliveredUnits(c.Units.Head) {
		unitStates, failed := renderUnitStates(order, head)
		unrendered = append(unrendered, failed...)
		for _, unitState := range unitStates {
			states = withUnitState(states, unitState)
		}
	}
	if !slices.ContainsFunc(states, func(s IntermediateState) bool { return s.Order == OldChartStays }) {
		// Nobody will be advised to raise a version.
		states = slices.DeleteFunc(states, func(s IntermediateState) bool { return s.Order == NewChartFirstIfBumped })
	}
	slices.SortStableFunc(states, func(a, b IntermediateState) int { return cmp.Compare(a.Order, b.Order) })

	base := lists.Map(c.Units.Base, func(u *target.Unit) *render.Unit { return u.Unit })
	for i, state := range states {
		inState := &Change{Mode: c.Mode, Files: c.Files, head: c.head, base: c.base, comparesRevisions: c.comparesRevisions}
		inState.Units = target.Compare(withOutputs(c.Units.Head, state.outputs), base, singleCluster)
		inState.setOutcomes(apply.DecideAll(inState.Units, options))
		states[i].Change = inState
	}
	return states, unrendered
}

// withUnitState adds the state of a unit to the first IntermediateState that can take it, so that a commit which
// edits a hundred releases alike needs no more comparisons than one which edits a single release.
func withUnitState(states []IntermediateState, unitState UnitState) []IntermediateState {
	units := slices.Collect(maps.Keys(unitState.outputs))
	i := slices.IndexFunc(states, func(state IntermediateState) bool {
		isTaken := func(u *render.Unit) bool { return state.outputs[u] != nil }
		return state.StateClass == unitState.class && !slices.ContainsFunc(units, isTaken)
	})
	if i < 0 {
		i, states = len(states), append(states, IntermediateState{StateClass: unitState.class, outputs: intermediateOutputs{}})
	}
	states[i].UnitStates = append(states[i].UnitStates, unitState)
	maps.Copy(states[i].outputs, unitState.outputs)
	return states
}

// withOutputs copies the units of the head, and gives some of them other objects.
func withOutputs(head []*target.Unit, outputs intermediateOutputs) (units []*render.Unit) {
	copies := map[*render.Unit]*render.Unit{}
	for _, original := range head { // parents come first
		u := *original.Unit
		if parent := copies[u.Parent]; parent != nil {
			u.Parent = parent
		}
		if inState := outputs[original.Unit]; inState != nil {
			u.Objects, u.Definition, u.Chart = inState.Objects, inState.Definition, inState.Chart
		}
		copies[original.Unit] = &u
		units = append(units, &u)
	}
	return units
}

// unitsNeededByIntermediateStates lists the pending units that their verdicts depend on, such as the one with
// the ClusterClass of a Cluster that changes only in an intermediate state.
func (c *Change) unitsNeededByIntermediateStates() []*render.Unit {
	return lists.FlatMap(c.IntermediateStates, func(state IntermediateState) []*render.Unit { return state.Change.unitsToRenderNext() })
}

func (c *Change) isAffectedInIntermediateState(ref model.Reference) bool {
	return slices.ContainsFunc(c.IntermediateStates, func(state IntermediateState) bool {
		return slices.ContainsFunc(state.Change.Scopes, func(s *Scope) bool { return s.affected[ref] })
	})
}
