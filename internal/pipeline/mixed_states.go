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
// but the old chart with the new values renders none. This file compares the base with such mixed states.

// MixedState is the head, except that some units are at a step on their way there.
type MixedState struct {
	StepClass
	// Change compares the base with this state.
	Change *Change
	// Steps has one step for each of those units.
	Steps []RenderedStep

	outputs mixedOutputs
}

// mixedOutputs maps a unit of the head to the same unit with some inputs of the base.
type mixedOutputs map[*render.Unit]*render.Unit

// MixedStates lists the mixed states of a change. Most changes have none. It is no method, because
// the public API reaches Change.
func MixedStates(c *Change) []MixedState { return c.mixedStates }

// UnrenderedSteps lists the units that may pass through a state which MixedStates lacks.
func UnrenderedSteps(c *Change) []UnrenderedStep { return c.unrenderedSteps }

// findMixedStates compares the base with every step of every unit. It must be called once the changed units
// are rendered.
func (c *Change) findMixedStates(options apply.Options, singleCluster bool) (states []MixedState, unrendered []UnrenderedStep) {
	order := apply.NewSyncOrder(c.Units.Base)
	for _, head := range target.DeliveredUnits(c.Units.Head) {
		steps, failed := renderSteps(order, head)
		unrendered = append(unrendered, failed...)
		for _, step := range steps {
			states = withStep(states, step)
		}
	}
	if !slices.ContainsFunc(states, func(s MixedState) bool { return s.Order == OldChartStays }) {
		// Nobody will be advised to raise a version.
		states = slices.DeleteFunc(states, func(s MixedState) bool { return s.Order == NewChartFirstIfBumped })
	}
	slices.SortStableFunc(states, func(a, b MixedState) int { return cmp.Compare(a.Order, b.Order) })

	base := lists.Map(c.Units.Base, func(u *target.Unit) *render.Unit { return u.Unit })
	for i, state := range states {
		mixed := &Change{Mode: c.Mode, Files: c.Files, head: c.head, base: c.base, comparesRevisions: c.comparesRevisions}
		mixed.Units = target.Compare(withOutputs(c.Units.Head, state.outputs), base, singleCluster)
		mixed.setOutcomes(apply.DecideAll(mixed.Units, options))
		states[i].Change = mixed
	}
	return states, unrendered
}

// withStep adds a step to the first state that can take it, so that a commit which edits a hundred releases
// alike needs no more comparisons than one which edits a single release.
func withStep(states []MixedState, step RenderedStep) []MixedState {
	units := slices.Collect(maps.Keys(step.outputs))
	i := slices.IndexFunc(states, func(state MixedState) bool {
		isTaken := func(u *render.Unit) bool { return state.outputs[u] != nil }
		return state.StepClass == step.class && !slices.ContainsFunc(units, isTaken)
	})
	if i < 0 {
		i, states = len(states), append(states, MixedState{StepClass: step.class, outputs: mixedOutputs{}})
	}
	states[i].Steps = append(states[i].Steps, step)
	maps.Copy(states[i].outputs, step.outputs)
	return states
}

// withOutputs copies the units of the head, and gives some of them other objects.
func withOutputs(head []*target.Unit, outputs mixedOutputs) (units []*render.Unit) {
	copies := map[*render.Unit]*render.Unit{}
	for _, original := range head { // parents come first
		u := *original.Unit
		if parent := copies[u.Parent]; parent != nil {
			u.Parent = parent
		}
		if mixed := outputs[original.Unit]; mixed != nil {
			u.Objects, u.Definition, u.Chart = mixed.Objects, mixed.Definition, mixed.Chart
		}
		copies[original.Unit] = &u
		units = append(units, &u)
	}
	return units
}

// unitsNeededByMixedStates lists the pending units that their verdicts depend on, such as the one with
// the ClusterClass of a Cluster that changes only in a mixed state.
func (c *Change) unitsNeededByMixedStates() []*render.Unit {
	return lists.FlatMap(c.mixedStates, func(state MixedState) []*render.Unit { return state.Change.unitsToRenderNext() })
}

func (c *Change) isAffectedInMixedState(ref model.Reference) bool {
	return slices.ContainsFunc(c.mixedStates, func(state MixedState) bool {
		return slices.ContainsFunc(state.Change.Scopes, func(s *Scope) bool { return s.affected[ref] })
	})
}
