package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// An unchanged unit is rendered only as the context of a change. This file has the reasons
// to leave one out: an earlier run has found it to be an add-on, or its texts show that.

// context picks, among unchanged units that may bear on some changes, those to render next.
// Remote charts come last, since the rest may read their ConfigMaps and Secrets.
func (c *Change) context(candidates []*render.Unit, changes []*apply.Outcome) []*render.Unit {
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
	if onlyClusterAPI && !slices.ContainsFunc(slices.Concat(c.Units.Head, c.Units.Base), tookValues) {
		remote = c.withoutUnrelated(remote)
	}
	return c.withoutAddOns(remote)
}

// tookValues reports whether a rendered unit asked for a ConfigMap or Secret. The graph renders the
// local charts that may deliver one, but no remote chart.
func tookValues(u *target.Unit) bool {
	return !u.Pending && slices.ContainsFunc(u.Reads, func(ref model.Reference) bool { return ref.Group == "" })
}

// writesOnlyClusterAPI lists the changes on which nothing of an unchanged unit bears but objects of
// Cluster API and the supplies of pools, not even the fact that such a unit does not render.
func (c *Change) writesOnlyClusterAPI(changes []*apply.Outcome) bool {
	for _, o := range changes {
		switch {
		case o.Action != apply.Create && o.Action != apply.Update:
			return false
		case !kinds.InAPI(o.Group), o.GroupKind == manifest.ClusterClass, isWrapper(o):
			return false
		}
	}
	// NodePools refer to ConfigMaps and Secrets.
	if slices.ContainsFunc(c.outcomes, func(o *apply.Outcome) bool { return o.Group == manifest.HyperShift }) {
		return false
	}
	return len(c.ClassEdits()) == 0 && shortcut.Allowed()
}

// withoutUnrelated leaves an add-on to withoutAddOns, since its summary costs less than its texts.
func (c *Change) withoutUnrelated(units []*render.Unit) []*render.Unit {
	render.Recall(units)
	if !slices.ContainsFunc(units, leftToTexts) {
		return units
	}

	wanted := c.supplies().kinds()
	return lists.Filter(units, func(u *render.Unit) bool { return u.IsAddOn() || render.MayGive(u, wanted) })
}

// leftToTexts reports whether a unit has no summary, and texts that name no machines.
func leftToTexts(u *render.Unit) bool { return !u.IsAddOn() && u.IsUnrelated() }

// withoutAddOns drops the add-ons that hold nothing which changes, or which anything refers to.
func (c *Change) withoutAddOns(units []*render.Unit) []*render.Unit {
	render.Recall(units)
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
		refs = append(refs, u.Reads...)
	}
	wanted := c.supplies()
	names := render.NamesOf(append(refs, wanted.named...), wanted.anyOf...)
	return lists.Filter(units, func(u *render.Unit) bool { return u.MayHold(names) })
}
