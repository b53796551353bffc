package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// WithUntracedAddOns returns options with which add-ons are rendered without tracing their hidden inputs. The
// caller must compare again, with Tracing, if anything uses the objects of such an add-on.
// A release that mentions one of textsToTrace is traced anyway.
func WithUntracedAddOns(o Options, textsToTrace ...string) Options {
	o.allowsUntracedAddOns, o.textsToTrace = true, textsToTrace
	return o
}

// Tracing rebuilds a graph so that the hidden inputs of some add-ons are traced.
func Tracing(units []*render.Unit) Rebuild {
	return func(g *render.Graph) (*render.Graph, error) { return g.WithTracing(units) }
}

// possibleUsersOfAddOns lists the pending units that decide whether a pool uses a changed add-on: those that may
// have pools, and those that may deliver a Namespace or a NodePool's ConfigMap in the add-on's place.
func (c *Change) possibleUsersOfAddOns(units []*target.Unit) []*render.Unit {
	var listed []kinds.Link
	for _, u := range units {
		listed = append(listed, objectsOfEditedHiddenValues(u)...)
		for _, gap := range u.Gaps {
			if gap.IsUntracedAddOn() && !gap.Excluded && (u.OtherSide == nil || !slices.ContainsFunc(u.OtherSide.Gaps, gap.Equal)) {
				listed = append(listed, gap.Listed...)
			}
		}
	}
	if len(listed) == 0 {
		return nil
	}

	candidates := pendingUnits(units, mayConcernMachines)
	hasNamespace := slices.ContainsFunc(listed, func(link kinds.Link) bool { return link.Kind == manifest.Namespace.Kind })
	if !hasNamespace && !c.hasHyperShiftObjects() && shortcut.Allowed() {
		candidates = c.withoutUnrelatedByText(candidates)
	}
	return c.withoutUnusedAddOns(candidates)
}

// objectsOfEditedHiddenValues lists what a release may have, if the change edits its hidden values. Those may switch
// off a Namespace while the rendered objects and the gaps stay the same.
func objectsOfEditedHiddenValues(u *target.Unit) []kinds.Link {
	if u.OtherSide == nil || !render.HiddenInputsDiffer(u.OtherSide.Unit, u.Unit) {
		return nil
	}
	unrendered := lists.FlatMap(u.Gaps, func(gap render.Gap) []kinds.Link { return gap.Listed })
	return append(lists.Map(u.Objects, (*render.Object).Link), unrendered...)
}
