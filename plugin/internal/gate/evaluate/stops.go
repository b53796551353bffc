package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file fails a change that renders here, but keeps Flux from applying a unit (a Kustomization or
// HelmRelease) that pools depend on. Such a fault, as a broken dependsOn, is called a stop.

// addStops handles the new stops of a unit. A certain one is an error. One that the cluster may avert
// becomes a gap, which can be approved.
func (f *gapFinder) addStops(u *target.Unit) {
	stops := target.NewStops(u)
	if len(stops) == 0 {
		return
	}
	if f.IsAlreadyApplied != nil && f.IsAlreadyApplied(u.Unit) {
		return
	}

	// A failing build blocks all that waits for the unit. If it only lacks a dependency, fewer units
	// are blocked.
	blockedUnits := lists.Filter(f.poolUnitsBlockedBy(u, waitsForUpdate), f.isKnownToDeliverPools)
	if slices.ContainsFunc(stops, stopsBuild) {
		blockedUnits = f.poolUnitsBlockedBy(u, waitsFor)
	}
	if len(blockedUnits) == 0 {
		return
	}

	if i := slices.IndexFunc(stops, render.Stop.IsCertain); i >= 0 {
		stop := stops[i]
		f.recordError(manifest.Errorf(stop.Position, "%s does not build: %s; %s", u.String(), stop.Reason, stop.How))
		return
	}

	// Only a rendered base shows that the fault is new.
	if !hasRenderedBase(u) && !slices.ContainsFunc(blockedUnits, hasRenderedBase) {
		return
	}
	stop := stops[0]
	gap := render.Gap{
		Position: stop.Position,
		Cause:    render.MattersIfChanged,
		Bounds:   render.Bounds{Extent: render.OnlyFields},
		Digests:  render.GapDigests{Inputs: digestOfStops(stops)},
		Reason:   stop.Reason.String(),
		Advice:   render.FinalAdvice(stop.How + ", or approve the change if " + stop.Unless),
	}
	describe := func(gap render.Gap) string { return u.String() + " may not build: " + gap.Reason }
	f.add(Gap{Gap: gap, Unit: u, Changed: true, approvalDigest: gapApprovalDigest(u, gap)}, describe)
}

// stopsBuild is false for a unit that only waits for a missing dependency.
func stopsBuild(stop render.Stop) bool { return stop.Kind != render.LostDependency }

// isKnownToDeliverPools is false for a chart that was not read. A waiting unit applies nothing, and a
// change of such a chart fails the gate anyway.
func (f *gapFinder) isKnownToDeliverPools(u *target.Unit) bool {
	if target.HoldsPools(u.Unit, target.ShapesMachines(f.machineKinds)) || u.ShowsPools() {
		return true
	}
	return slices.ContainsFunc(u.Children, f.isKnownToDeliverPools)
}

func hasRenderedBase(u *target.Unit) bool { return u.OtherSide != nil && !u.OtherSide.FromCluster }

// digestOfStops keeps an approval from covering a different invalid file or dependency, which the
// unit's digest omits.
func digestOfStops(stops []render.Stop) string {
	var parts []string
	for _, stop := range stops {
		parts = append(parts, stop.Reason.Key())
		if stop.Kind == render.NotAnObject {
			parts = append(parts, stop.Subject)
		}
	}
	return manifest.Hash(parts...)
}

// poolUnitsBlockedBy lists the units that may deliver pools, among a stopped unit and those that wait for it.
func (f *gapFinder) poolUnitsBlockedBy(stopped *target.Unit, waits func(u, other *target.Unit) bool) []*target.Unit {
	var withPools []*target.Unit
	blocked := unitSet{stopped: true}
	for queue := []*target.Unit{stopped}; len(queue) > 0; queue = queue[1:] {
		if !target.IsFullyExcluded(queue[0]) && target.MayDeliverPools(queue[0], target.ShapesMachines(f.machineKinds)) {
			withPools = append(withPools, queue[0])
		}

		for _, u := range f.Units.Head {
			if !blocked[u] && waits(u, queue[0]) {
				blocked[u] = true
				queue = append(queue, u)
			}
		}
	}
	return withPools
}

// waitsFor reports whether a unit takes its values or its source from another, or names it in dependsOn.
func waitsFor(u, other *target.Unit) bool {
	return slices.Contains(u.Providers, other.Unit) || target.DependsOn(u, other)
}

// waitsForUpdate is like waitsFor, but the cluster already has the values and sources of an unchanged unit.
func waitsForUpdate(u, other *target.Unit) bool {
	if other.Changed() {
		return waitsFor(u, other)
	}
	return target.DependsOn(u, other)
}
