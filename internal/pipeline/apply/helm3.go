package apply

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
)

// Helm 3 and Helm 4 may render a chart differently, for example if a value is null. Charts are rendered with
// Helm 4 first. That matters only if the change would edit other fields of pools under Helm 3:
//
//	the cluster runs   which version edits a pool       consequence
//	Helm 4             either                           none
//	Helm 3             they differ                      render again (UnitsNeedingHelm3)
//	unknown            Helm 3 makes an edit of its own  the effect is unknown (HelmGaps)
//	unknown            only Helm 4                      the edit may not happen (markHelm4Only)

// UnitsNeedingHelm3 lists the units that are known to be delivered with Helm 3, and in which the change
// then edits pools differently. Each is followed by the same unit in the base.
func UnitsNeedingHelm3(head []*target.Unit) []*render.Unit {
	candidates := lists.Filter(target.DeliveredUnits(head), mayDependOnHelmVersion)
	parallel.Each(parallel.Processors, candidates, func(_ int, u *target.Unit) {
		u.ObjectsOfHelm3() // fills the unit's cache
		u.OtherSide.ObjectsOfHelm3()
	})

	var units []*render.Unit
	for _, u := range candidates {
		if helm3, helm4 := editsByHelmVersion(u); !maps.Equal(helm3, helm4) && deliveringHelm(u) == render.Helm3 {
			units = append(units, u.Unit, u.OtherSide.Unit)
		}
	}
	return units
}

// HelmGaps returns a gap if Helm 3 may install the release u, and would make an edit that the rendered
// output lacks. The gap tells the user that the effect is unknown, and its digest lets them approve it.
func HelmGaps(u *target.Unit) []render.Gap {
	if gap, reached := helm3LimitGap(u); reached {
		return []render.Gap{gap}
	}
	helm3, helm4 := editsByHelmVersion(u)
	var onlyHelm3 []string
	for e := range helm3 {
		if !helm4[e] {
			onlyHelm3 = append(onlyHelm3, e.String())
		}
	}
	if len(onlyHelm3) == 0 || deliveringHelm(u) == render.Helm4 {
		return nil
	}

	onlyHelm3 = lists.SortedUnique(onlyHelm3)
	reason := "Helm 3 would change " + lists.JoinAtMost(onlyHelm3, 2) + ", and Helm 4 would not"
	return []render.Gap{helmGap(u, manifest.Hash(onlyHelm3...), reason, model.AdviseOrReview(helmVersionAdvice(u)))}
}

func helmGap(u *target.Unit, digest, reason string, how model.Advice) render.Gap {
	gap := transitionGap(u, digest, reason, how)
	gap.Extent = render.OnlyFields
	return gap
}

// helm3LimitGap returns a gap if Helm 3 may install the release, and a limit of the plugin hides its output.
func helm3LimitGap(u *target.Unit) (render.Gap, bool) {
	if !mayDependOnHelmVersion(u) {
		return render.Gap{}, false
	}
	limit, reached := u.LimitOfHelm3()
	if !reached {
		limit, reached = u.OtherSide.LimitOfHelm3()
	}
	if !reached || deliveringHelm(u) == render.Helm4 {
		return render.Gap{}, false
	}
	return helmGap(u, manifest.Hash("limit of Helm 3"), "it is unknown what Helm 3 would change: "+limit.Reason, model.AdviseReview()), true
}

// markHelm4Only notes on the objects of a release that their change may not happen, if Helm 3 may install
// it and would edit no pool. No gap is needed, since the rules see all that either version would do.
func markHelm4Only(outcomes []*Outcome, head []*target.Unit) {
	conditions := map[*target.Unit]*Condition{}
	for _, u := range target.DeliveredUnits(head) {
		helm3, helm4 := editsByHelmVersion(u)
		if len(helm3) > 0 || len(helm4) == 0 || deliveringHelm(u) == render.Helm4 || changesHelm(u) {
			continue
		}

		edits := lists.SortedUnique(lists.Map(slices.Collect(maps.Keys(helm4)), edit.String))
		conditions[u] = &Condition{Reason: onlyHelm4Changes.With(lists.JoinAtMost(edits, 2)), Remedy: helmVersionAdvice(u)}
	}

	for _, o := range outcomes {
		if len(o.RenderedInHead) == 1 {
			o.Condition = conditions[o.RenderedInHead[0].Unit]
		}
	}
}

func helmVersionAdvice(u *target.Unit) string {
	switch {
	case definedBy(u, manifest.Application):
		return "first merge the manifests that install Argo CD in a separate change, so that its version is known (Argo CD before 3.5 uses Helm 3)"
	case definedBy(u, manifest.HelmRelease):
		return "first merge the manifests that install Flux in a separate change, so that its version is known (Flux before 2.8 uses Helm 3)"
	}
	return "remove null values from the values files, and keep one YAML document in each file"
}

// deliveringHelm returns the version of Helm that installs the unit. It is unknown if base and head
// differ in it.
func deliveringHelm(u *target.Unit) render.Helm {
	if helm := u.Helm(); helm == u.OtherSide.Helm() {
		return helm
	}
	return render.UnknownHelm
}
