package checkrun

import (
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	targets "github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// reportedUnits lists the units of a change, such as its HelmReleases and Kustomizations, and says which
// of them change and which could not be rendered.
func reportedUnits(change *pipeline.Change, gaps []evaluate.Gap) []report.Unit {
	gapsByUnit := map[*targets.Unit][]evaluate.Gap{}
	for _, g := range gaps {
		if !g.Unit.NotApplied || g.Blocks() {
			gapsByUnit[g.Unit] = append(gapsByUnit[g.Unit], g)
		}
	}

	var entries []report.Unit
	removed := lists.Filter(change.Units.Base, func(u *targets.Unit) bool { return u.OtherSide == nil })
	for _, u := range targets.DeliveredUnits(slices.Concat(change.Units.Head, removed)) {
		gapsOfBothSides := slices.Concat(gapsByUnit[u], gapsByUnit[u.OtherSide])
		if !isListed(u, gapsOfBothSides) {
			continue
		}

		entry := unitEntry(u, gapsOfBothSides)
		switch {
		case entry.Rendered, !entry.Changed:
		case !change.HasBase():
			entry.Changed = false // there is nothing that it could differ from
		case !slices.ContainsFunc(gapsOfBothSides, evaluate.Gap.Blocks):
			entry.Skipped = true // it cannot affect machines
		}
		if entry.Changed || !change.ChangedOnly {
			entries = append(entries, entry)
		}
	}
	return joinEqualEntries(entries)
}

// isListed is true for the units that the user selected. One that nothing applies is listed only with a gap.
func isListed(u *targets.Unit, gaps []evaluate.Gap) bool {
	if !u.SelectedOnEitherSide() || u.Name == "" || u.Kind == string(discover.Settings) {
		return false
	}
	return !u.NotApplied || len(gaps) > 0
}

// joinEqualEntries lists the plain manifests of one folder as one unit, which is changed if any of them is.
func joinEqualEntries(entries []report.Unit) []report.Unit {
	ignoringChanged := func(u report.Unit) report.Unit {
		u.Changed = false
		return u
	}

	var out []report.Unit
	for _, group := range lists.GroupBy(entries, ignoringChanged) {
		joined := group[0]
		joined.Changed = slices.ContainsFunc(group, func(u report.Unit) bool { return u.Changed })
		out = append(out, joined)
	}
	return out
}

// needsGapNote reports whether a part that could not be rendered gets a "not evaluated" note.
func (req *Request) needsGapNote(g evaluate.Gap, change *pipeline.Change) bool {
	switch {
	case g.Excluded: // by the user
		return false
	case g.Blocks(): // it fails the gate
		return true
	case g.Changed: // an applied unit that was compared with a base, and does not block, cannot affect machines
		return g.Unit.NotApplied || !change.HasBase()
	}
	hasFluxOrArgoObject := g.Unit.Definition != nil
	return req.Policy.options.RequireComplete && !hasFluxOrArgoObject
}

func gapNote(g evaluate.Gap) model.NotEvaluated {
	if def := g.Unit.Definition; def != nil {
		return model.NotEvaluated{ID: "patched", Object: def.Ref(), Because: g.Message, How: g.Advice.Text()}
	}
	return UnreadFileNotes([]model.Problem{{Position: g.Position, Message: g.Message, How: g.Advice.Text()}})[0]
}

// unitEntry returns the report's entry for a unit. A Pending unit is one that was never rendered.
func unitEntry(u *targets.Unit, gaps []evaluate.Gap) report.Unit {
	out := report.Unit{Kind: u.Kind, Namespace: u.Namespace, Name: u.Name, Target: u.Target.String(), Changed: u.Changed(), Rendered: !u.Pending, Skipped: u.Pending}
	if len(gaps) == 0 {
		if u.Kind == string(discover.Manifests) {
			out.Name = path.Dir(u.Name)
		}
		return out
	}
	// Describe the first blocking gap, or else the first gap.
	g := gaps[max(0, slices.IndexFunc(gaps, evaluate.Gap.Blocks))]
	out.Reason, out.Skipped = g.Reason, g.Excluded

	// A unit with gaps counts as rendered if its change lies wholly in the part that did render.
	// Otherwise it counts as changed only if the gap is affected by the change.
	out.Rendered = u.Changed() && !g.Changed && !g.Blocks() && len(u.Objects) > 0
	if !out.Rendered {
		out.Changed = g.Changed
	}
	return out
}
