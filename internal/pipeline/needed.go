package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

const machineContent = manifest.Clusters | manifest.Machines

// evidentlyNeeded selects the units whose inputs only one side has, with the classes that
// their Clusters may use. Starting with those usually saves two rounds of comparison.
func (r *Revisions) evidentlyNeeded() func(*render.Unit) bool {
	head := r.Head.Units()
	surplus := make(map[string]int, len(head))
	for sign, units := range map[int][]*render.Unit{1: head, -1: r.Base.Units()} {
		for _, u := range units {
			surplus[u.Digest] += sign
		}
	}
	changed := func(u *render.Unit) bool { return u.Selected && surplus[u.Digest] != 0 }
	clusters := slices.ContainsFunc(head, func(u *render.Unit) bool { return changed(u) && u.Content == manifest.Clusters })
	return func(u *render.Unit) bool { return changed(u) || clusters && u.Content == manifest.Machines }
}

// needed lists the pending units that the answer depends on, on both sides. It asks for
// little at first, and is called again with the result.
func (c *Change) needed() []*render.Unit {
	units := slices.Concat(c.Units.Head, c.Units.Base)
	if changed := pending(units, changedInScope); len(changed) > 0 {
		return changed
	}
	if changed := pending(units, func(u *target.Unit) bool { return touched(u) && u.Content != 0 }); len(changed) > 0 {
		return changed
	}
	if postponed := pending(units, func(u *target.Unit) bool { return u.Postponed() }); len(postponed) > 0 && c.mayReachOtherRepositories(units) {
		return postponed
	}
	// Whether a pin holds or an upgrade finishes depends on a controller's release, which any unit may install.
	if slices.ContainsFunc(c.outcomes, dependsOnRelease) {
		if rest := c.mayInstallControllers(units); len(rest) > 0 {
			return rest
		}
	}
	return c.neededContext(units)
}

// mayInstallControllers lists the pending units that may show a controller's release. A new minor is
// an everyday change, so for that alone the texts of a chart can rule it out.
func (c *Change) mayInstallControllers(units []*target.Unit) []*render.Unit {
	rest := pending(units, func(*target.Unit) bool { return true })
	needsAll := slices.ContainsFunc(c.outcomes, changesPinnedCluster) || slices.ContainsFunc(c.outcomes, needsControlPlaneRelease)
	if !needsAll && shortcut.Allowed() {
		rest = c.withoutUnrelated(rest)
	}
	return c.withoutAddOns(rest)
}

func pending(units []*target.Unit, wanted func(*target.Unit) bool) []*render.Unit {
	return lists.Pick(units, func(u *target.Unit) (*render.Unit, bool) { return u.Unit, u.Pending && wanted(u) })
}

// changedInScope is also true for a unit whose other side is rendered: its objects would look deleted or new.
func changedInScope(u *target.Unit) bool {
	if u.Peer != nil && !u.Peer.Pending {
		return true
	}
	return u.InScope() && touched(u)
}

// isWrapper reports whether an object embeds manifests, whose users may be in any unit.
func isWrapper(o *apply.Outcome) bool {
	return slices.ContainsFunc(o.Desired, kinds.Embeds) || slices.ContainsFunc(o.Old, kinds.Embeds)
}

// changesController reports whether a controller is updated, which can reach every pool.
func changesController(o *apply.Outcome) bool {
	return o.Action == apply.Update && o.Changes() && slices.ContainsFunc(o.Desired, install.Defines)
}

func dependsOnRelease(o *apply.Outcome) bool {
	return changesPinnedCluster(o) || needsControlPlaneRelease(o) || changesMinor(o)
}

// changesMinor reports whether a pool gets a minor of Kubernetes that Cluster API may not support.
func changesMinor(o *apply.Outcome) bool {
	if len(o.Old) == 0 || len(o.Desired) == 0 {
		return false
	}
	return o.Changes() && install.ChangesMinor(o.Old[0], o.Desired[0])
}

func changesPinnedCluster(o *apply.Outcome) bool {
	return o.Changes() && slices.ContainsFunc(o.Desired, install.HasPins)
}

// needsControlPlaneRelease reports whether a control plane gets a version that not every
// release of its provider can roll out.
func needsControlPlaneRelease(o *apply.Outcome) bool {
	if !o.Changes() || !slices.ContainsFunc(o.Desired, install.NeedsControlPlaneRelease) {
		return false
	}
	return len(o.Old) == 0 || !install.SameControlPlaneVersion(o.Old[0], o.Desired[0])
}

// touched reports whether a unit, or the way in which it is applied, differs between the sides.
func touched(u *target.Unit) bool {
	switch {
	case u.Changed(), u.Endangered != "":
		return true
	case u.Home != u.Peer.Home, u.Incidental != u.Peer.Incidental:
		return true
	}
	for ; u != nil && u.Definition != nil; u = u.Owner {
		switch {
		case u.Peer == nil, !manifest.Equal(u.Definition.Object, u.Peer.Definition.Object):
			return true
		case u.Owner != nil && u.Owner.Peer != u.Peer.Owner:
			return true
		}
	}
	return false
}
