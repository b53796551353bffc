package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// selectContextUnits picks the unchanged charts and Kustomizations that the changed objects may depend on.
//
// A repository often has a few charts with pools, and many add-ons such as cert-manager. An edit of a
// MachineDeployment should not render them all. There are two ways to rule one out:
//
//   - Its text names no machine API, and no kind that the pool needs (withoutUnrelatedByText).
//   - An earlier run rendered it, found nothing machine-related, and cached a summary of its object
//     names. Nothing refers to those names (withoutUnusedAddOns).
//
// The caller renders the result, and calls again. Local units come first. If one of them turns out to read a
// ConfigMap or Secret, any remote chart may create that, so none can be ruled out by its text.
func (c *Change) selectContextUnits(candidates []*render.Unit, changes []*apply.Outcome) []*render.Unit {
	var local, remote []*render.Unit
	for _, u := range candidates {
		if u.Remote() {
			remote = append(remote, u)
		} else {
			local = append(local, u)
		}
	}

	canJudgeByText := c.writesOnlyClusterAPI(changes) && shortcut.Allowed() // only tests forbid shortcuts
	if canJudgeByText {
		local = c.withoutUnrelatedByText(local)
	}
	if needed := c.withoutUnusedAddOns(local); len(needed) > 0 {
		return needed
	}
	if canJudgeByText && !slices.ContainsFunc(slices.Concat(c.Units.Head, c.Units.Base), readsConfigMapOrSecret) {
		remote = c.withoutUnrelatedByText(remote)
	}
	return c.withoutUnusedAddOns(remote)
}

// readsConfigMapOrSecret reports whether a rendered unit asked for one. Local charts that may deliver
// it are rendered on demand, but remote charts are not.
func readsConfigMapOrSecret(u *target.Unit) bool {
	isRendered := !u.Pending
	inCoreGroup := func(ref model.Reference) bool { return ref.Group == "" }
	return isRendered && slices.ContainsFunc(u.LookedUpObjects, inCoreGroup)
}

// writesOnlyClusterAPI reports whether the changes only create or update objects of Cluster API other
// than classes. An unchanged unit then matters only if it has such objects, or a prerequisite of a pool
// such as a Secret that its machines read.
func (c *Change) writesOnlyClusterAPI(changes []*apply.Outcome) bool {
	for _, o := range changes {
		switch {
		case o.Action != apply.Create && o.Action != apply.Update:
			return false
		case !kinds.IsMachineAPIGroup(o.Group), o.GroupKind == model.ClusterClassKind, embedsManifests(o):
			return false
		}
	}
	if c.hasHyperShiftObjects() {
		return false // NodePools refer to ConfigMaps and Secrets, which any chart may have
	}
	return len(c.ClassEdits()) == 0
}

// withoutUnrelatedByText drops the units whose text shows that they have nothing that the changed pools
// need. It keeps those with a cached summary, which is cheaper to check than the text.
func (c *Change) withoutUnrelatedByText(units []*render.Unit) []*render.Unit {
	render.LoadSummaries(units)
	mayBeDropped := func(u *render.Unit) bool { return !hasCachedSummary(u) && textRulesOutMachines(u) }
	if !slices.ContainsFunc(units, mayBeDropped) {
		return units // this saves the search for prerequisites
	}

	neededKinds := c.prerequisites().kinds()
	return lists.Filter(units, func(u *render.Unit) bool { return hasCachedSummary(u) || mayDeliverMachinesOr(neededKinds, u) })
}

func textRulesOutMachines(u *render.Unit) bool { return u.IsUnrelated() }

func mayDeliverMachinesOr(otherKinds []string, u *render.Unit) bool {
	return u.MayDeliverKinds(otherKinds)
}

// withoutUnusedAddOns drops the units whose cached summary has no object that changes or is referred to.
func (c *Change) withoutUnusedAddOns(units []*render.Unit) []*render.Unit {
	render.LoadSummaries(units)
	if !slices.ContainsFunc(units, hasCachedSummary) {
		return units
	}
	names := c.changedOrReferencedNames()
	return lists.Filter(units, func(u *render.Unit) bool { return u.MayHold(names) })
}

// hasCachedSummary is true only for add-ons, since no summary is kept of machine-related output.
func hasCachedSummary(u *render.Unit) bool { return u.IsAddOn() }

func (c *Change) changedOrReferencedNames() render.Names {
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
	neededByPools := c.prerequisites()
	return render.NamesOf(append(refs, neededByPools.objects...), neededByPools.wholeKinds...)
}
