package apply

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/appset"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// An upgrade of Flux or Argo CD can bring another Helm, which rolls the pools of a release that is not edited.
// If both versions of Helm are known, each side is rendered with its own. Otherwise the effect is unknown.

// MarkHelmSwitches sets HelmSwitch, and returns the units that have it. It renders both revisions in full.
func MarkHelmSwitches(units []*target.Unit) []*target.Unit {
	for _, u := range target.DeliveredUnits(units) {
		if u.OtherSide != nil {
			u.HelmSwitch = render.FindHelmSwitch(u.OtherSide.Unit, u.Unit)
		}
	}
	return lists.Filter(units, func(u *target.Unit) bool { return u.HelmSwitch != nil })
}

// changesHelm reports whether the change moves a unit from one known version of Helm to the other, as an
// upgrade of Argo CD from 3.4 to 3.5 does.
func changesHelm(u *target.Unit) bool {
	own, other := u.Helm(), u.OtherSide.Helm()
	return own != other && own != render.UnknownHelm && other != render.UnknownHelm
}

// SwitchNeedsHelm3 reports whether a unit is the Helm 3 side of a known switch, and has other pools than were rendered.
func SwitchNeedsHelm3(u *target.Unit) bool {
	return changesHelm(u) && u.Helm() == render.Helm3 && len(differencesInHelm3(u)) > 0
}

// differencesInHelm3 lists the fields of pools that Helm 3 renders in another way.
func differencesInHelm3(u *target.Unit) []string { return lists.Map(editsInHelm3(u), edit.String) }

func editsInHelm3(u *target.Unit) []edit {
	if !u.MayDifferInHelm3() {
		return nil
	}
	objects, renders := u.ObjectsOfHelm3()
	if !renders {
		return nil
	}
	return slices.Collect(maps.Keys(editsOfPools(u, objects, u.Objects)))
}

// mayBringOtherHelm reports whether the change may switch the Helm of a unit, although no switch is known.
func mayBringOtherHelm(u *target.Unit) bool { return u.HelmSwitch != nil && !changesHelm(u) }

// possibleDifferencesInHelm3 is differencesInHelm3 for the Applications that an ApplicationSet may generate from data
// outside git.
func possibleDifferencesInHelm3(set *target.Unit) (fields []string) {
	withMachines := lists.Filter(set.Gaps, func(gap render.Gap) bool { return gap.Extent != render.OnlyListed && !gap.Excluded })
	objectsOf := func(source render.PossibleSource) []*render.Object {
		return lists.Map(source.Render().Objects, func(o render.SourceObject) *render.Object { return o.Object })
	}
	sources := lists.FlatMap(withMachines, render.PossibleSources)
	if len(sources) == 0 {
		return nil
	}
	inHelm3 := map[string]render.PossibleSource{}
	for _, source := range set.PossibleSourcesOfHelm3() {
		inHelm3[source.Digest] = source
	}
	for _, source := range sources {
		if other, found := inHelm3[source.Digest]; found && other.Render().IsBuilt {
			for e := range editsOfPools(set, objectsOf(other), objectsOf(source)) {
				fields = append(fields, appset.NameGlob(e.String()))
			}
		}
	}
	return fields
}

// IfHelmSwitches returns further outcomes for the objects that HelmSwitchGaps is about, so that the rules can name the
// pools at risk and count their machines.
func IfHelmSwitches(outcomes []*Outcome) (possible []*Outcome) {
	editsByUnit := map[*target.Unit][]edit{}
	for _, o := range outcomes {
		if len(o.RenderedInHead) == 0 || len(o.Old) == 0 || !mayBringOtherHelm(o.RenderedInHead[0].Unit) {
			continue
		}
		u := o.RenderedInHead[0].Unit
		if _, known := editsByUnit[u]; !known {
			editsByUnit[u] = slices.Concat(editsInHelm3(u), editsInHelm3(u.OtherSide))
		}
		isAboutObject := func(e edit) bool {
			return e.object == o.Reference || e.object.Name == "" && e.object.GroupKind == o.GroupKind
		}
		if slices.ContainsFunc(editsByUnit[u], isAboutObject) {
			switched, entry := *o, *o.Entry
			entry.Role = target.OtherHelmOutput
			switched.Entry, switched.Of, switched.Further = &entry, o, nil
			switched.WhyMayChange = wording.Unstored("the change can bring another version of Helm, which renders " + o.Kind + " " + o.Name + " differently")
			possible = append(possible, &switched)
		}
	}
	return possible
}

// HelmSwitchGaps returns a gap if the pools of a unit depend on the version of Helm, and the change may
// switch it. For example, it upgrades one of two installations, or to Flux 2.8, which may have an early Helm 4.
func HelmSwitchGaps(u *target.Unit) []render.Gap {
	if u.HelmSwitch == nil {
		return nil
	}
	differences, effect := differencesInHelm3, " can bring another version of Helm"
	switch {
	case definedBy(u, manifest.ApplicationSet): // Its pools have no verdicts that could show a known switch.
		differences = possibleDifferencesInHelm3
		if changesHelm(u) {
			effect = " switches between Helm 3 and Helm 4"
		}
	case changesHelm(u):
		return nil
	}
	fields := lists.SortedUnique(slices.Concat(differences(u), differences(u.OtherSide)))
	if len(fields) == 0 {
		return nil
	}
	reason := "the change of " + lists.JoinAtMost(u.HelmSwitch.Objects, 2) + effect + ", which may change " + lists.JoinAtMost(fields, 2)
	advice := model.AdviseReview().FollowedBy("; to see the difference, run `helm template` with the old and the new Helm of Argo CD or Flux")
	return []render.Gap{helmGap(u, manifest.Hash(append(fields, u.HelmSwitch.Digest)...), reason, advice)}
}

// HelmChangeNotes explains the edits of pools that another version of Helm causes, which no diff shows.
func HelmChangeNotes(head []*target.Unit) []string {
	names := lists.FilterMap(head, func(u *target.Unit) (string, bool) {
		return u.String(), u.OtherSide != nil && render.IsSwitchedToHelm3(u.Unit) != render.IsSwitchedToHelm3(u.OtherSide.Unit)
	})
	if len(names) == 0 {
		return nil
	}
	return []string{"This change of Argo CD or Flux switches between Helm 3 and Helm 4, which render the pools of " + lists.JoinAtMost(names, 3) + " differently."}
}
