package gaps

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A stop is a fault that does not show in the rendered output, but keeps Flux from applying a
// Kustomization or HelmRelease. For example, the change removes a Kustomization that another still names
// in dependsOn. That one then waits forever, and so do all that depend on it. This file fails the change
// if any of them delivers pools.

// addStops records the stops that the change adds to a unit, if they hold up pools. A certain one is an error. One
// that depends on the state of the cluster needs an approval.
func (f *finder) addStops(u *target.Unit) {
	stops := target.NewStops(u)
	if len(stops) == 0 {
		return
	}
	if f.change.IsAlreadyApplied != nil && f.change.IsAlreadyApplied(u.Unit) {
		return
	}

	blockedUnits := f.poolUnitsStoppedBy(u, stops)
	if len(blockedUnits) == 0 {
		return
	}

	if i := slices.IndexFunc(stops, render.Stop.IsCertain); i >= 0 {
		stop := stops[i]
		f.recordError(manifest.Errorf(stop.Position, "%s does not build: %s; %s", u.String(), stop.Reason, stop.How))
		return
	}

	// A base that was read from the cluster shows no stops, so against it an old stop would look new.
	if !hasRenderedBase(u) && !slices.ContainsFunc(blockedUnits, hasRenderedBase) {
		return
	}
	f.requireApprovalOfStops(u, stops)
}

// requireApprovalOfStops records uncertain stops in the way of a part that could not be rendered (a Gap),
// which fails the gate until it is approved.
func (f *finder) requireApprovalOfStops(u *target.Unit, stops []render.Stop) {
	stop := stops[0]
	gap := render.Gap{
		Position: stop.Position,
		Cause:    render.MattersIfChanged,                  // The rendered output stays usable,
		Bounds:   render.Bounds{Extent: render.OnlyFields}, // and lacks no object.
		Digests:  render.GapDigests{Inputs: digestOfStops(stops)},
		Reason:   stop.Reason.String(),
		Advice:   render.FinalAdvice(model.Advise(stop.How + ", or approve the change if " + stop.Unless)),
	}
	describe := func(gap render.Gap) string { return u.String() + " may not build: " + gap.Reason }
	f.add(Gap{Gap: gap, Unit: u, Changed: true, ApprovalDigest: ApprovalDigest(u, gap)}, describe)
}

// poolUnitsStoppedBy lists the units with pools that Flux no longer applies: u, and those that wait for it.
// If the build of u fails, a unit counts if it may have pools. A broken dependsOn is milder, as u only
// waits, so then a unit counts only if it is known to have pools.
func (f *finder) poolUnitsStoppedBy(u *target.Unit, stops []render.Stop) []*target.Unit {
	if slices.ContainsFunc(stops, stopsBuild) {
		return lists.Filter(f.withDependents(u, waitsFor), f.mayDeliverPools)
	}
	return lists.Filter(f.withDependents(u, waitsForUpdate), func(waiting *target.Unit) bool {
		return f.mayDeliverPools(waiting) && f.isKnownToDeliverPools(waiting)
	})
}

// stopsBuild reports whether a stop keeps its unit from building. Waiting for a missing dependency does not.
func stopsBuild(stop render.Stop) bool { return stop.Kind != render.LostDependency }

// isKnownToDeliverPools reports whether a unit or a descendant has pools in its output or, if its chart was
// not downloaded, shows other signs of them. To miss such a chart is safe: its changes fail the gate anyway.
func (f *finder) isKnownToDeliverPools(u *target.Unit) bool {
	isPool := f.machineKinds.ShapesMachines
	if target.HoldsPools(u.Unit, isPool) || u.ShowsPools() {
		return true
	}
	return slices.ContainsFunc(u.Children, f.isKnownToDeliverPools)
}

func hasRenderedBase(u *target.Unit) bool {
	return u.InBothRevisions() && !u.BaseVersion().FromCluster
}

// digestOfStops returns a digest of the reasons for the stops. It keeps an approval from covering a different invalid
// file or dependency, which the unit's digest omits.
func digestOfStops(stops []render.Stop) string {
	var parts []string
	for _, stop := range stops {
		parts = append(parts, stop.Reason.Key())
		if stop.Kind == render.NotAnObject {
			parts = append(parts, stop.Subject) // the name of the invalid file, which the reason lacks
		}
	}
	return manifest.Hash(parts...)
}

// withDependents lists a stopped unit, and all that wait for it directly or indirectly.
func (f *finder) withDependents(stopped *target.Unit, waits func(u, other *target.Unit) bool) []*target.Unit {
	units := []*target.Unit{stopped}
	seen := target.UnitSet{stopped: true}
	for next := 0; next < len(units); next++ {
		for _, u := range f.change.Units.Head {
			if !seen[u] && waits(u, units[next]) {
				seen[u] = true
				units = append(units, u)
			}
		}
	}
	return units
}

func (f *finder) mayDeliverPools(u *target.Unit) bool {
	return !target.IsFullyExcluded(u) && target.MayDeliverPools(u, f.machineKinds.ShapesMachines)
}

// waitsFor reports whether a unit takes its values or its source from another, or names it in dependsOn.
func waitsFor(u, other *target.Unit) bool {
	return slices.Contains(u.Providers, other.Unit) || target.DependsOn(u, other)
}

// waitsForUpdate is like waitsFor, except that values and sources count only if the other unit changes.
// Otherwise the cluster has them already.
func waitsForUpdate(u, other *target.Unit) bool {
	if other.Changed() {
		return waitsFor(u, other)
	}
	return target.DependsOn(u, other)
}
