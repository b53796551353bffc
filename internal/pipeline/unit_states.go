package pipeline

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Package apply lists the intermediate states through which a unit can pass, such as "the new values, but not yet the
// new tag of the OCIRepository". This file renders them, and keeps those that are neither base nor head.

// ArrivalOrder singles out the states of a chart in git, which have advice of their own.
type ArrivalOrder int

const (
	// OldChartStays is the old chart with the new values. Flux always applies that if the chart's
	// version is not raised.
	OldChartStays ArrivalOrder = iota
	// NewChartFirst is the new chart with the old values, which Flux or Argo CD may apply for a moment.
	NewChartFirst
	// NewChartFirstIfBumped is a state that would occur if the chart's version were raised. It does
	// not reach the cluster, but shows whether raising the version is safe advice.
	NewChartFirstIfBumped
	// OtherOrder is any other state.
	OtherOrder
)

// StateClass is what the states of the units in one IntermediateState have in common.
type StateClass struct {
	Order ArrivalOrder
	// Indirect is true if the state also changes a unit that the output defines, such as a HelmRelease.
	Indirect bool
}

// UnitState is an intermediate state of one unit, with its output.
type UnitState struct {
	// IntermediateState is empty for OldChartStays.
	apply.IntermediateState
	// Unit is the unit in the head.
	Unit *target.Unit

	class   StateClass
	outputs intermediateOutputs
}

// UnrenderedState says why a state that the unit's controller may be able to render was not rendered here.
type UnrenderedState struct {
	Unit *target.Unit
	Gap  render.Gap
}

// renderUnitStates renders the states of a unit of the head.
func renderUnitStates(order apply.SyncOrder, head *target.Unit) (states []UnitState, unrendered []UnrenderedState) {
	if !mayHaveIntermediateStates(head) || !head.Changed() || apply.SyncsOnlyOnRequest(head.OtherSide) {
		return nil, nil
	}
	base := head.OtherSide
	if len(order.Inputs(base)) == 1 || !mayDeliverMachines(base) && !mayDeliverMachines(head) { // With a single input, only files change.
		return nil, nil
	}

	candidates, complete := renderCandidates(order, head)
	if !complete {
		unrendered = append(unrendered, UnrenderedState{head, render.Gap{Reason: "its edited inputs can arrive in too many orders"}})
	}
	for _, c := range candidates {
		var gaps []render.Gap
		switch {
		case c.output == nil, c.output == base.Unit, apply.SkipsOutput(c.output):
		case c.output.Rendered(), !base.Rendered() && wouldBuild(c.output):
			distinct, gapsBelow := c.distinctStates(head)
			states, gaps = append(states, distinct...), gapsBelow
		default:
			gaps = c.output.Gaps
		}
		for _, gap := range gaps {
			// If Helm or kustomize itself fails, the controller applies nothing.
			if failsOnlyHere(gap) && c.order != NewChartFirstIfBumped {
				unrendered = append(unrendered, UnrenderedState{head, gap})
			}
		}
	}
	return states, unrendered
}

func failsOnlyHere(gap render.Gap) bool {
	return gap.Cause == render.LacksValues || gap.Cause == render.Unavailable && gap.Err != nil
}

func mayHaveIntermediateStates(head *target.Unit) bool {
	canRenderStates := func(u *target.Unit) bool { return u != nil && render.CanRenderStates(u.Unit) && wouldBuild(u.Unit) }
	return canRenderStates(head) && canRenderStates(head.OtherSide)
}

// mayDeliverMachines is false for an add-on. A team's own chart also counts if it has something that the
// pools of another unit may need.
func mayDeliverMachines(u *target.Unit) bool {
	mayBeNeeded := func(o *model.Object) bool {
		gk := o.GroupKind()
		return manifest.IsNamespace(gk) || gk == model.CRDKind || manifest.ContentOf(gk).Has(manifest.ConfigMapsAndSecrets)
	}
	return u.LeadsToPools() || target.HoldsPools(u.Unit, kinds.IsNodeConfig) || u.IsReleaseOfGitChart() && target.HoldsPools(u.Unit, mayBeNeeded)
}

// candidate is a state whose output may have failed, or may equal the base or the head.
type candidate struct {
	state  apply.IntermediateState
	order  ArrivalOrder
	output *render.Unit
}

// renderCandidates renders each state with the chart that Flux would have packaged by then.
func renderCandidates(order apply.SyncOrder, head *target.Unit) (candidates []candidate, complete bool) {
	base := head.OtherSide
	withOldChart := func(inputs []apply.Input) *render.Unit {
		values := lists.Filter(inputs, func(in apply.Input) bool { return in.Kind == apply.Values || in.Kind == apply.Definition })
		return render.InIntermediateState(base.Unit, head.Unit, apply.StateToRender(values))
	}
	oldChartStays := render.KeepsPackagedChart(base.Unit, head.Unit)
	if oldChartStays {
		candidates = append(candidates, candidate{order: OldChartStays, output: withOldChart(order.Inputs(base))})
	}

	states, complete := order.IntermediateStates(base)
	for _, state := range states {
		output := render.InIntermediateState(base.Unit, head.Unit, apply.StateToRender(state.Arrived))
		hasOnlyNewChart := len(state.Arrived) == 1 && base.IsReleaseOfGitChart() && head.IsReleaseOfGitChart()
		switch {
		case output == base.Unit:
		case oldChartStays, output != nil && render.KeepsPackagedChart(base.Unit, output):
			candidates = append(candidates, candidate{state, NewChartFirstIfBumped, output}, candidate{state, OtherOrder, withOldChart(state.Arrived)})
		case !hasOnlyNewChart:
			candidates = append(candidates, candidate{state, OtherOrder, output})
		case output != nil && !ignoresChartEdits(base, output): // A new name alone starts no upgrade.
			candidates = append(candidates, candidate{state, NewChartFirst, output})
		}
	}
	return candidates, complete
}

// distinctStates returns nothing if the comparison of base and head already shows what the candidate does.
func (c candidate) distinctStates(head *target.Unit) (_ []UnitState, gapsBelow []render.Gap) {
	base := head.OtherSide
	convertObjects(c.output, (*model.Object).AsManifest) // drops any status, as was done for base and head
	direct := UnitState{IntermediateState: c.state, Unit: head, class: StateClass{Order: c.order}, outputs: intermediateOutputs{head.Unit: c.output}}

	if isLikeBase := sameObjects(c.output, base.Unit); isLikeBase || sameObjects(c.output, head.Unit) {
		// The objects are known, but the old spec may lack a protection, such as an ignore rule.
		changesSomething := !isLikeBase || c.output.Chart != base.Chart
		if !changesSomething || c.order == NewChartFirstIfBumped || appliesAlike(c.output, head.Unit) {
			return nil, nil
		}
		direct.class.Order = OtherOrder
		return []UnitState{direct}, nil
	}

	indirect := direct
	indirect.class.Indirect = true
	indirect.outputs, gapsBelow = withDescendants(head, c.output)
	if len(indirect.outputs) == 1 {
		return []UnitState{direct}, gapsBelow
	}
	return []UnitState{direct, indirect}, gapsBelow
}

// withDescendants returns the output of a unit, and that of the units below it which it defines differently.
// The gaps are of those units that render in the base, but not with that definition.
func withDescendants(head *target.Unit, output *render.Unit) (outputs intermediateOutputs, gaps []render.Gap) {
	outputs = intermediateOutputs{head.Unit: output}
	for _, child := range head.Children {
		if !mayHaveIntermediateStates(child) || apply.SyncsOnlyOnRequest(child) || apply.IsSuspended(child) || !mayDeliverMachines(child) {
			continue
		}
		switch inState := render.ChildInIntermediateState(output, child.OtherSide.Unit, child.Unit); {
		case inState == nil, apply.SkipsOutput(inState):
		case inState.Rendered():
			convertObjects(inState, (*model.Object).AsManifest)
			below, gapsBelow := withDescendants(child, inState)
			maps.Copy(outputs, below)
			gaps = append(gaps, gapsBelow...)
		case child.OtherSide.Rendered() && child.Rendered():
			gaps = append(gaps, inState.Gaps...)
		}
	}
	return outputs, gaps
}

func sameObjects(a, b *render.Unit) bool {
	return slices.EqualFunc(a.Objects, b.Objects, func(x, y *render.Object) bool { return manifest.Equal(x.Object, y.Object) })
}

// appliesAlike reports whether two definitions differ only in fields that select or shape the output.
func appliesAlike(a, b *render.Unit) bool {
	except := []string{"values", "valuesFrom", "chart", "chartRef", "path", "postBuild", "patches", "source", "sources"}
	return manifest.Canonical(a.Definition.Find("spec"), except...) == manifest.Canonical(b.Definition.Find("spec"), except...)
}
