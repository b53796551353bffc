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

// reportUnits lists the units of a change in the report. A unit is rendered as a whole, such as a
// HelmRelease. Its Peer is the same unit on the other side of the change, and it is Idle if nothing
// applies it. A gap is a part that could not be rendered, and Blocks if that fails the check.
func reportUnits(doc *report.Check, change *pipeline.Change, all []evaluate.Gap) {
	gaps := map[*targets.Unit][]evaluate.Gap{}
	for _, g := range all {
		if !g.Unit.NotApplied || g.Blocks() {
			gaps[g.Unit] = append(gaps[g.Unit], g)
		}
	}

	// List the proposed and removed units. Without a base, an unrendered unit is not marked changed.
	removed := lists.Filter(change.Units.Base, func(u *targets.Unit) bool { return u.OtherSide == nil })
	units := lists.FilterMap(targets.DeliveredUnits(slices.Concat(change.Units.Head, removed)), func(u *targets.Unit) (report.Unit, bool) {
		unitGaps := slices.Concat(gaps[u], gaps[u.OtherSide])
		entry := unitEntry(u, unitGaps)
		entry.Changed = entry.Changed && (entry.Rendered || change.HasBase())
		if entry.Changed && !entry.Rendered && !slices.ContainsFunc(unitGaps, evaluate.Gap.Blocks) {
			entry.Skipped = true // it cannot affect machines
		}

		isRelevant := u.SelectedOnEitherSide() && u.Name != "" && u.Kind != string(discover.Settings)
		isAppliedOrFails := !u.NotApplied || len(unitGaps) > 0
		return entry, isRelevant && isAppliedOrFails && (!change.ChangedOnly || entry.Changed)
	})

	// The plain manifests of one folder are listed as one unit, which is changed if any of them is.
	doc.Units = lists.Map(lists.GroupBy(units, func(u report.Unit) report.Unit {
		u.Changed = false
		return u
	}), func(group []report.Unit) report.Unit {
		group[0].Changed = slices.ContainsFunc(group, func(u report.Unit) bool { return u.Changed })
		return group[0]
	})
}

// needsGapNote reports whether a gap gets a "not evaluated" note in the report.
func (req *Request) needsGapNote(g evaluate.Gap, change *pipeline.Change) bool {
	switch {
	case g.Excluded: // by the user
		return false
	case g.Blocks():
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
