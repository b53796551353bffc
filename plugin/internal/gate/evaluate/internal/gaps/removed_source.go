package gaps

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/flux"
)

// withRemovedSourceNamed rewords the gap of a unit whose Flux source the change removes. For example, the change drops
// a HelmRepository from a kustomization, while a HelmRelease still uses it. The renderer's advice, to add the source
// to the base first, would then be wrong.
func (f *finder) withRemovedSourceNamed(g Gap) Gap {
	u := g.Unit
	ref, isMissing := missingSource(g.Gap)
	if !isMissing || lacksSource(u.BaseVersion(), ref) {
		return g
	}

	cluster := cmp.Or(u.ParentUnit, u).Target // The source is beside the unit's definition, wherever its objects go.
	if _, remains := findSource(f.change.Units.Head, cluster, ref); remains != nil {
		return g
	}
	provider, source := findSource(f.change.Units.Base, cluster, ref)
	if source == nil || isUnknownInHead(provider) {
		return g
	}

	name, at := wording.Object(ref.Kind, ref.Namespace, ref.Name), source.At(source.Value)
	g.LosesSource = true
	g.Reason = fmt.Sprintf("the change removes its source, %s (%s:%d)", name, at.File, at.Line)
	g.Advice = render.Advice{Remedy: model.AdviseOrReview("restore " + name + ", or remove the " + u.Kind + " too")}
	return g
}

func missingSource(gap render.Gap) (_ model.Reference, isMissing bool) {
	if missing, found := errors.AsType[*flux.MissingSourceError](gap.Err); found {
		return missing.Source, true
	}
	return model.Reference{}, false
}

// lacksSource reports whether a unit, which may be nil, has a gap because that source was not found.
func lacksSource(u *target.Unit, ref model.Reference) bool {
	return u != nil && slices.ContainsFunc(u.Gaps, func(gap render.Gap) bool {
		missing, isMissing := missingSource(gap)
		return isMissing && missing == ref
	})
}

// findSource returns a source and the unit that may deliver it to a management cluster. Both are nil if there is none.
func findSource(units []*target.Unit, cluster target.Key, ref model.Reference) (*target.Unit, *render.Object) {
	for _, u := range units {
		if u.Undelivered || !u.Target.MayBeSame(cluster) {
			continue
		}
		for _, o := range u.Objects {
			if o.Name == ref.Name && o.GroupKind() == ref.GroupKind && cmp.Or(o.Namespace, ref.Namespace) == ref.Namespace {
				return u, o
			}
		}
	}
	return nil, nil
}

// isUnknownInHead reports whether the head may still have the objects of a unit of the base, in a part that was
// not rendered.
func isUnknownInHead(base *target.Unit) bool {
	if head := target.Counterpart(base); head != nil {
		return slices.ContainsFunc(head.Gaps, func(gap render.Gap) bool { return !gap.LeavesOutputUsable() && !base.HasEqualGap(gap) })
	}
	return target.UnbuiltParentInOtherRevision(base) != nil
}
