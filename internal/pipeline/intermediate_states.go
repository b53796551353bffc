package pipeline

import (
	"cmp"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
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
		unitStates = append(unitStates, c.statesWithStoredDefinition(order, head)...)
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

// statesWithStoredDefinition is renderUnitStates for a base that is a cluster or a dump. Such a base lacks the old files,
// but it has the old spec, with which the controller may sync the new ones.
func (c *Change) statesWithStoredDefinition(order apply.SyncOrder, head *target.Unit) []UnitState {
	base := head.OtherSide
	if base == nil || !base.FromCluster || apply.SyncsOnlyOnRequest(base) || !mayDeliverMachines(head) {
		return nil
	}
	output := c.oldDefinitionRenders[oldDefinitionKey(base)]
	if output == nil || !output.Rendered() || ignoresChartEdits(base, output) || sameObjects(output, head.Unit) {
		return nil
	}
	states, _ := order.IntermediateStates(base) // Only the files and the spec differ, so there is at most one.
	if len(states) == 0 || c.lacksStoredValues(output, head) {
		return nil
	}
	distinct, _ := candidate{states[0], OtherOrder, output}.distinctStates(head) // No unit below a stored one has gaps in a state.
	return distinct
}

// lacksStoredValues reports whether a stored spec was rendered with other ConfigMaps than the controller still has. The
// change may edit one, or rename it, as kustomize does with a hash in the name.
func (c *Change) lacksStoredValues(output *render.Unit, head *target.Unit) bool {
	isLost := func(ref model.Reference) bool { return !slices.Contains(head.MissingValueSources(), ref) }
	isEdited := func(o *render.Object) bool {
		stored, wasRead := c.storedObjects().Get(o.GroupKind(), o.Namespace, o.Name)
		return wasRead && o.GroupKind() == manifest.ConfigMap && slices.Contains(output.LookedUpObjects, o.Reference()) &&
			!maps.Equal(manifest.DecodedData(stored), manifest.DecodedData(o.Object))
	}
	hasEdited := func(provider *render.Unit) bool { return slices.ContainsFunc(provider.Objects, isEdited) }
	return slices.ContainsFunc(output.MissingValueSources(), isLost) || slices.ContainsFunc(head.Providers, hasEdited)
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
