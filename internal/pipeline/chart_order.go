package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A commit may edit both a chart in git and the values of a release, but the cluster gets the two
// separately. If the commit renames the value "pools" to "groups" in both places, base and head render
// the same pools. The old chart with the new values renders none, and so does the new chart with the
// old values. This file compares the base with such mixed states.

// ChartOrder says which chart meets which values in a mixed state.
type ChartOrder int

const (
	// OldChartStays is the old chart with the new values. Flux always applies that if the chart's
	// version is not raised.
	OldChartStays ChartOrder = iota
	// NewChartFirst is the new chart with the old values, which Flux or Argo CD may apply for a moment.
	NewChartFirst
	// NewChartFirstIfBumped is what NewChartFirst would be if the chart's version were raised. It does
	// not reach the cluster, but shows whether raising the version is safe advice.
	NewChartFirstIfBumped
)

// MixedState is the head, with mixed output for the releases whose chart and values both change.
type MixedState struct {
	Order ChartOrder
	// Change compares the base with this state.
	Change *Change
	// Releases are the units with mixed output.
	Releases []render.ID
}

// MixedStates lists the mixed states of a change. Most changes have none. It is no method, because
// the public API reaches Change.
func MixedStates(c *Change) []MixedState { return c.mixedStates }

// findMixedStates compares the base with each mixed state that differs from both base and head. It must be
// called once the changed units are rendered.
func (c *Change) findMixedStates(options apply.Options, singleCluster bool) []MixedState {
	outputs := distinctMixedOutputs(c.Units.Head)
	if len(outputs[OldChartStays]) == 0 {
		delete(outputs, NewChartFirstIfBumped) // nobody will be advised to raise a version
	}

	var states []MixedState
	for _, order := range []ChartOrder{OldChartStays, NewChartFirst, NewChartFirstIfBumped} {
		if len(outputs[order]) == 0 {
			continue
		}
		head, releases := withOutputs(c.Units.Head, outputs[order])
		base := lists.Map(c.Units.Base, func(u *target.Unit) *render.Unit { return u.Unit })

		mixed := &Change{Mode: c.Mode, Files: c.Files, head: c.head, base: c.base, comparesRevisions: c.comparesRevisions}
		mixed.Units = target.Compare(head, base, singleCluster)
		mixed.setOutcomes(apply.DecideAll(mixed.Units, options))
		states = append(states, MixedState{Order: order, Change: mixed, Releases: releases})
	}
	return states
}

// mixedByRelease maps a release of the head to the same release with its old chart or its old values.
type mixedByRelease map[*render.Unit]*render.Unit

// distinctMixedOutputs omits the outputs that equal the base or the head, which are compared anyway.
func distinctMixedOutputs(headUnits []*target.Unit) map[ChartOrder]mixedByRelease {
	outputs := map[ChartOrder]mixedByRelease{OldChartStays: {}, NewChartFirst: {}, NewChartFirstIfBumped: {}}
	for _, head := range target.DeliveredUnits(headUnits) {
		for order, mixed := range mixedOutputs(head) {
			if mixed == nil {
				continue
			}
			convertObjects(mixed, model.AsManifest) // drops any status, as was done for base and head
			if base := head.OtherSide; !sameObjects(mixed, head.Unit) && !sameObjects(mixed, base.Unit) {
				outputs[order][head.Unit] = mixed
			}
		}
	}
	return outputs
}

// mixedOutputs renders one unit of the head in each order that applies to it. An output is nil if it
// does not render, in which case the controller applies nothing.
func mixedOutputs(head *target.Unit) map[ChartOrder]*render.Unit {
	base := head.OtherSide
	if base == nil || !head.Changed() || !head.IsReleaseOfGitChart() || !base.IsReleaseOfGitChart() {
		return nil
	}

	outputs := map[ChartOrder]*render.Unit{}
	if render.KeepsPackagedChart(base.Unit, head.Unit) {
		outputs[OldChartStays] = render.OldChartWithNewValues(base.Unit, head.Unit)
	}
	if !apply.UpgradesWithOldValues(base) {
		return outputs
	}

	early := render.NewChartWithOldValues(base.Unit, head.Unit)
	if early != nil && render.KeepsPackagedChart(base.Unit, early) {
		outputs[NewChartFirstIfBumped] = early
	} else {
		outputs[NewChartFirst] = early
	}
	return outputs
}

func sameObjects(a, b *render.Unit) bool {
	return slices.EqualFunc(a.Objects, b.Objects, func(x, y *render.Object) bool { return manifest.Equal(x.Object, y.Object) })
}

// withOutputs copies the units of the head, and gives some of them other objects. It also names those.
func withOutputs(head []*target.Unit, outputs mixedByRelease) (units []*render.Unit, replaced []render.ID) {
	copies := map[*render.Unit]*render.Unit{}
	for _, original := range head { // parents come first
		u := *original.Unit
		if parent := copies[u.Parent]; parent != nil {
			u.Parent = parent
		}
		if mixed := outputs[original.Unit]; mixed != nil {
			u.Objects, u.Definition = mixed.Objects, mixed.Definition
			replaced = append(replaced, u.ID)
		}
		copies[original.Unit] = &u
		units = append(units, &u)
	}
	return units, replaced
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
