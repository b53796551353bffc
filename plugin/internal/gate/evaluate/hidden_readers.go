package evaluate

import (
	"regexp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// whyReaderMayBeHidden says how a unit that was not rendered may read a ConfigMap or Secret, or returns "". Suppose
// that a Kustomization applies a second repository, which was not downloaded. A HelmRelease there may take its
// machineDeployments from a ConfigMap here. In the Kustomization's own namespace, where Flux looks for the variables
// of its children, any key counts.
func (r *relations) whyReaderMayBeHidden(c *objectChange) string {
	o := c.object()
	if !r.mayHidePools || !c.isKnownChangeOfData(r.baseIsPlain) || manifest.IsApproval(o) {
		return ""
	}
	candidates := r.possibleReadersOf(o, render.LikelyReaders)
	if len(candidates) == 0 {
		return r.whyAddOnMayRead(c)
	}
	if render.EditsMachineValues(candidates[0].Graph().Parse, c.old, c.new) {
		return describeMachineKeys(candidates[0])
	}

	i := slices.IndexFunc(candidates, func(u *target.Unit) bool {
		return u.IsControllerManaged() && u.Definition.GroupKind() == manifest.Kustomization && u.Namespace == o.Namespace
	})
	if i < 0 || c.action == created || c.mayEqualStored() || isTypedSecret(o) {
		return ""
	}
	return "it may hold variables or values for the objects of " + candidates[i].String() + ", which was not rendered"
}

// whyAddOnMayRead is whyReaderMayBeHidden for the charts that may be add-ons. They count only for an object whose keys
// suggest machines, and that nothing visible reads.
func (r *relations) whyAddOnMayRead(c *objectChange) string {
	charts := r.unitsByHiddenReaders()[render.UnlikelyReaders]
	if len(charts) == 0 || c.mayEqualStored() || !render.EditsMachineValues(charts[0].Graph().Parse, c.old, c.new) {
		return ""
	}
	charts = r.possibleReadersOf(c.object(), render.UnlikelyReaders)
	if len(charts) == 0 || r.readers().isReadByRendering(c.object()) {
		return ""
	}
	return describeMachineKeys(charts[0])
}

func describeMachineKeys(reader *target.Unit) string {
	return "its keys suggest machines, and its reader may be in " + reader.String() + ", which was not rendered"
}

// possibleReadersOf lists the units that may hide a reader of an object. It is empty for an object of a workload.
func (r *relations) possibleReadersOf(o *model.Object, likelihood render.HiddenReaders) []*target.Unit {
	units := lists.Filter(r.unitsByHiddenReaders()[likelihood], func(u *target.Unit) bool {
		return r.readers().sharesCluster(u, o) && !isUnknownInPlaceOf(u, o)
	})
	if len(units) == 0 || r.readers().isReadByWorkload(o) {
		return nil
	}
	return units
}

// isUnknownInPlaceOf reports whether a unit names an object, and what it lacks changes. The unit then needs the approval.
func isUnknownInPlaceOf(u *target.Unit, o *model.Object) bool {
	isChanged := func(gap render.Gap) bool {
		return !gap.Excluded && gap.Extent == render.AnyObjects && !u.OtherSide.HasEqualGap(gap)
	}
	return slices.Contains(u.LookedUpObjects, kinds.SecretOf(o)) && slices.ContainsFunc(u.Gaps, isChanged)
}

// EditsMachineDataOf reports whether a change edits a ConfigMap or Secret through which an unrendered unit
// may roll machines. The edit must be of node configuration, or of keys that suggest machines.
func EditsMachineDataOf(u *target.Unit, result *Result) bool {
	return slices.ContainsFunc(result.Changes, func(entry Change) bool {
		c := entry.dataChange
		isUnknown := entry.Disposition == Unaccounted
		switch {
		case c == nil:
			return false
		case isUnknown && c.relation == configuresNodes:
			return true
		}
		// If the unit names the object, as in substituteFrom, the unit counts as unknown in its place.
		mayReachUnit := isUnknown || u.Changed()
		return mayReachUnit && render.EditsMachineValues(u.Graph().Parse, c.old, c.new)
	})
}

// generatedName matches the hash that kustomize appends to a name. No other repository can refer to that.
var generatedName = regexp.MustCompile(`-[245-9bcdfghkmt]{10}$`)

// isKnownChangeOfData is true for a ConfigMap or Secret, unless it may only seem to change. A cluster or a
// dump lacks the values of Secrets, and the objects that no pool needs.
func (c *objectChange) isKnownChangeOfData(baseIsPlain bool) bool {
	ref := kinds.SecretOf(c.object())
	switch {
	case ref.GroupKind != manifest.ConfigMap && ref.GroupKind != manifest.Secret:
		return false
	case c.action == updated:
		return c.base != clusterBase || ref.GroupKind == manifest.ConfigMap
	}
	return c.base == completeBase && !baseIsPlain && !generatedName.MatchString(ref.Name)
}

// groupByHiddenReaders leaves out new and removed units, which fail the gate themselves.
func groupByHiddenReaders(units []*target.Unit) map[render.HiddenReaders][]*target.Unit {
	groups := map[render.HiddenReaders][]*target.Unit{}
	for _, u := range lists.Filter(units, (*target.Unit).InBothRevisions) {
		likelihood := u.HiddenReaders()
		groups[likelihood] = append(groups[likelihood], u)
	}
	return groups
}
