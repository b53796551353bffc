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
)

// A HelmRelease may take its values from a ConfigMap that is defined twice, as a sample beside it and for real in
// another folder. It is rendered with the nearest one, which does not show an edit of the other. So:
//
//	The change edits only the other one     The release is rendered with that, and its pools get verdicts.
//	It also edits the release, or more      One render cannot show both, so the release gets a gap.
//	It edits the release's chart            The other one may reach other templates, so the release gets a gap.

// candidatesToRender lists the edited candidates that can take the place of the nearest definitions, because
// that hides nothing else that the change does.
func (c *Change) candidatesToRender() (edits []render.CandidateEdit) {
	finder := new(render.CandidateFinder)
	for _, u := range target.DeliveredUnits(c.Units.Head) {
		ofUnit := c.candidateEdits(finder, u)
		for _, sameName := range lists.GroupBy(ofUnit, func(e render.CandidateEdit) model.Reference { return e.Name }) {
			e := sameName[0]
			if e.CanRender() && (e.IsRemoval() || len(sameName) == 1 && c.changesOnlyCandidatesOf(u, ofUnit)) {
				edits = append(edits, e)
			}
		}
	}
	return edits
}

// changesOnlyCandidatesOf reports whether the change leaves alone the rendered inputs of a unit, and every other object
// that may affect a pool. Such an object may affect pools that only the nearest definitions produce.
func (c *Change) changesOnlyCandidatesOf(u *target.Unit, edits []render.CandidateEdit) bool {
	readByUnits := sourcesAndValuesOfUnits(c.Units.Head)
	mayAffectPools := func(o *apply.Outcome) bool {
		if !o.Changes() || !mayAffectUnchangedUnits(o, readByUnits) {
			return false
		}
		name := kinds.SecretOf(slices.Concat(o.RenderedInHead, o.RenderedInBase)[0].Object.Object)
		return !slices.ContainsFunc(edits, func(e render.CandidateEdit) bool {
			return e.Name.GroupKind == name.GroupKind && e.Name.Name == name.Name
		})
	}
	return !u.Changed() && u.PossibleInputsDigest == u.OtherSide.PossibleInputsDigest && !slices.ContainsFunc(c.outcomes, mayAffectPools)
}

// candidateEdits lists the edits that the renders of a unit of the head do not show. It omits the removal of an
// object that stays in the cluster.
func (c *Change) candidateEdits(finder *render.CandidateFinder, head *target.Unit) []render.CandidateEdit {
	if head.OtherSide == nil {
		return nil
	}
	return lists.Filter(finder.Edits(head.OtherSide.Unit, head.Unit), func(e render.CandidateEdit) bool {
		return !e.IsRemoval() || !slices.ContainsFunc(c.Units.Base, func(provider *target.Unit) bool {
			removed, deliveredIt := e.RemovedObject(provider.Unit)
			return deliveredIt && provider.Definition != nil && !apply.MayPrune(provider, removed)
		})
	})
}

// CandidateGaps returns the gaps of the head's units for the candidates that were not rendered, if the change edits
// one of them, or the chart.
func (c *Change) CandidateGaps() map[*target.Unit][]render.Gap {
	gaps := map[*target.Unit][]render.Gap{}
	finder := new(render.CandidateFinder)
	for _, u := range target.DeliveredUnits(c.Units.Head) {
		edits := c.candidateEdits(finder, u)
		mayHavePools := func() bool {
			return u.Content.Has(machineContent) || target.MayDeliverPools(u, u.Kinds().ShapesMachines)
		}
		if len(edits) > 0 && mayHavePools() {
			gaps[u] = []render.Gap{candidateGap(u, edits)}
		} else if chartEdits := c.chartEdits(u); len(chartEdits) > 0 {
			if others := finder.Alternatives(u.Unit); len(others) > 0 && mayHavePools() {
				gaps[u] = []render.Gap{alternativesGap(u, others, chartEdits)}
			}
		}
	}
	return gaps
}

func candidateGap(u *target.Unit, edits []render.CandidateEdit) render.Gap {
	definitions := lists.Map(edits, func(e render.CandidateEdit) string { return e.Name.Kind + " " + e.Name.Name + " in " + e.File() })
	reason := "it reads an object that is defined more than once, and was not rendered with the change of the " + lists.JoinAtMost(definitions, 2)
	return repeatedNameGap(u, reason, lists.Map(edits, render.CandidateEdit.Digest))
}

// chartEdits returns a digest for each file of a unit's chart that the change adds, edits or removes.
func (c *Change) chartEdits(u *target.Unit) []string {
	if u.OtherSide == nil || !u.Changed() {
		return nil
	}
	return lists.FlatMap([]*target.Unit{u, u.OtherSide}, func(side *target.Unit) []string {
		return lists.FilterMap(side.InputFiles, func(name string) (string, bool) {
			f, isChanged := c.Files[name]
			if !isChanged || !side.IsOnlyChartContent(f.name) {
				return "", false
			}
			return manifest.Hash(f.name, f.head.Tree.ID(f.name)), true
		})
	})
}

func alternativesGap(u *target.Unit, others []render.Alternative, chartEdits []string) render.Gap {
	definitions := lists.Map(others, func(a render.Alternative) string { return a.Name.Kind + " " + a.Name.Name + " in " + a.File })
	reason := "its values are defined more than once, and its edited chart was not rendered with the " + lists.JoinAtMost(definitions, 2)
	return repeatedNameGap(u, reason, append(lists.Map(others, func(a render.Alternative) string { return a.Digest }), chartEdits...))
}

func repeatedNameGap(u *target.Unit, reason string, digests []string) render.Gap {
	return render.Gap{
		Position: u.Position(),
		Reason:   reason,
		Advice:   render.FinalAdvice(model.AdviseOrReview("remove or rename the definitions that it does not read")),
		Digests:  render.GapDigests{Inputs: manifest.Hash(lists.SortedUnique(digests)...)},
		Cause:    render.MattersIfChanged,
		Excluded: target.IsFullyExcluded(u),
	}
}
