package evaluate

import (
	"regexp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// findHiddenReader handles a ConfigMap or Secret that no rendered release reads. Suppose that a Kustomization
// applies a second repository, which was not downloaded. A HelmRelease there may take its machineDeployments
// from a ConfigMap here. If such keys change, findHiddenReader returns that Kustomization.
func (r *relations) findHiddenReader(c *objectChange) (*target.Unit, bool) {
	if !r.mayHidePools || !c.isKnownChangeOfData(r.baseIsPlain) {
		return nil, false
	}
	candidates := r.unitsWithHiddenReaders()
	if len(candidates) == 0 || !render.EditsMachineValues(candidates[0].Graph().Parse, c.old, c.new) {
		return nil, false
	}

	readers, o := r.readers(), c.object()
	i := slices.IndexFunc(candidates, func(u *target.Unit) bool { return readers.sharesCluster(u, o) })
	if i < 0 || readers.isReadByWorkload(o) {
		return nil, false
	}
	return candidates[i], true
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
	ref := manifest.SecretOf(c.object())
	switch {
	case ref.GroupKind != manifest.ConfigMap && ref.GroupKind != manifest.Secret:
		return false
	case c.action == updated:
		return c.base != clusterBase || ref.GroupKind == manifest.ConfigMap
	}
	return c.base == completeBase && !baseIsPlain && !generatedName.MatchString(ref.Name)
}

// mayHideReaders is false for a new or removed unit, which fails the gate itself.
func mayHideReaders(u *target.Unit) bool { return u.InBothRevisions() && u.MayHideValueReaders() }
