package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// An unchanged unit (a chart, Kustomization or the like) is rendered only as context for a change.
// It can be skipped if its text mentions nothing relevant, or if it is an add-on: a unit in which
// an earlier run found nothing machine-related, and of which that run cached a summary.

// selectContextUnits picks the unchanged units to render next. Remote charts come last, since the other
// units may read their ConfigMaps and Secrets.
func (c *Change) selectContextUnits(candidates []*render.Unit, changes []*apply.Outcome) []*render.Unit {
	var local, remote []*render.Unit
	for _, u := range candidates {
		if u.Remote() {
			remote = append(remote, u)
		} else {
			local = append(local, u)
		}
	}
	onlyClusterAPI := c.writesOnlyClusterAPI(changes)
	if onlyClusterAPI {
		local = c.withoutUnrelated(local)
	}
	if needed := c.withoutAddOns(local); len(needed) > 0 {
		return needed
	}
	if onlyClusterAPI && !slices.ContainsFunc(slices.Concat(c.Units.Head, c.Units.Base), readsConfigMapOrSecret) {
		remote = c.withoutUnrelated(remote)
	}
	return c.withoutAddOns(remote)
}

// readsConfigMapOrSecret reports whether a rendered unit asked for one. Local charts that may deliver
// it are rendered on demand, but remote charts are not.
func readsConfigMapOrSecret(u *target.Unit) bool {
	return !u.Pending && slices.ContainsFunc(u.LookedUpObjects, func(ref model.Reference) bool { return ref.Group == "" })
}

// writesOnlyClusterAPI reports whether the changes only create or update objects of Cluster API other
// than classes. An unchanged unit then matters only if it has such objects or prerequisites of pools,
// even if it does not render.
func (c *Change) writesOnlyClusterAPI(changes []*apply.Outcome) bool {
	for _, o := range changes {
		switch {
		case o.Action != apply.Create && o.Action != apply.Update:
			return false
		case !kinds.IsMachineAPIGroup(o.Group), o.GroupKind == manifest.ClusterClass, embedsManifests(o):
			return false
		}
	}
	// NodePools refer to ConfigMaps and Secrets.
	if slices.ContainsFunc(c.outcomes, func(o *apply.Outcome) bool { return o.Group == wellknown.HyperShiftGroup }) {
		return false
	}
	return len(c.ClassEdits()) == 0 && shortcut.Allowed()
}

// withoutUnrelated drops the units whose text shows that they have nothing that pools need. It leaves
// add-ons to withoutAddOns, since a summary is cheaper to check.
func (c *Change) withoutUnrelated(units []*render.Unit) []*render.Unit {
	render.LoadSummaries(units)
	if !slices.ContainsFunc(units, isUnrelatedByText) {
		return units
	}

	wanted := c.prerequisites().kinds()
	return lists.Filter(units, func(u *render.Unit) bool { return u.IsAddOn() || u.MayDeliverKinds(wanted) })
}

// isUnrelatedByText reports whether a unit has no summary, and its text mentions no machines.
func isUnrelatedByText(u *render.Unit) bool { return !u.IsAddOn() && u.IsUnrelated() }

// withoutAddOns drops the add-ons that contain no object that changes or is referred to.
func (c *Change) withoutAddOns(units []*render.Unit) []*render.Unit {
	render.LoadSummaries(units)
	if !slices.ContainsFunc(units, (*render.Unit).IsAddOn) {
		return units
	}
	var refs []model.Reference
	for _, o := range c.outcomes {
		if o.Changes() {
			refs = append(refs, o.Reference)
		}
		refs = append(refs, references(o)...)
	}
	for _, u := range slices.Concat(c.Units.Head, c.Units.Base) {
		refs = append(refs, u.LookedUpObjects...)
	}
	wanted := c.prerequisites()
	names := render.NamesOf(append(refs, wanted.objects...), wanted.wholeKinds...)
	return lists.Filter(units, func(u *render.Unit) bool { return u.MayHold(names) })
}
