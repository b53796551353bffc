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

// reportUnits accounts for the units and files of a change.
func reportUnits(doc *report.Check, change *pipeline.Change, all []evaluate.Gap) {
	gaps := map[*targets.Unit][]evaluate.Gap{}
	for _, g := range all {
		if !g.Unit.Idle || g.Blocks() {
			gaps[g.Unit] = append(gaps[g.Unit], g)
		}
	}
	removed := lists.Filter(change.Units.Base, func(u *targets.Unit) bool { return u.Peer == nil })
	units := lists.Pick(targets.Awake(slices.Concat(change.Units.Head, removed)), func(u *targets.Unit) (report.Unit, bool) {
		own := slices.Concat(gaps[u], gaps[u.Peer])
		entry := unitEntry(u, own)
		entry.Changed = entry.Changed && (entry.Rendered || change.HasBase())
		if entry.Changed && !entry.Rendered && !slices.ContainsFunc(own, evaluate.Gap.Blocks) {
			entry.Skipped = true // it cannot reach a machine
		}
		return entry, u.InScope() && u.Name != "" && u.Kind != string(discover.Settings) && (!u.Idle || len(own) > 0) && (!change.ChangedOnly || entry.Changed)
	})
	// The manifests of one folder are one unit.
	doc.Units = lists.Map(lists.Groups(units, func(u report.Unit) report.Unit {
		u.Changed = false
		return u
	}), func(group []report.Unit) report.Unit {
		group[0].Changed = slices.ContainsFunc(group, func(u report.Unit) bool { return u.Changed })
		return group[0]
	})
}

// notesGap reports whether a gap is listed as not evaluated.
func (req *Request) notesGap(g evaluate.Gap, change *pipeline.Change) bool {
	switch {
	case g.Excluded:
		return false
	case g.Blocks():
		return true
	case g.Changed:
		return g.Unit.Idle || !change.HasBase()
	}
	return req.Policy.options.RequireComplete && g.Unit.Definition == nil
}

func gapNote(g evaluate.Gap) model.NotEvaluated {
	if def := g.Unit.Definition; def != nil {
		return model.NotEvaluated{ID: "patched", Object: def.Ref(), Because: g.Message, How: g.How}
	}
	return Unread([]model.Problem{{Position: g.Position, Message: g.Message, How: g.How}})[0]
}

// unitEntry describes a unit. One that is only partly rendered counts as changed if the
// missing part is.
func unitEntry(u *targets.Unit, gaps []evaluate.Gap) report.Unit {
	out := report.Unit{Kind: u.Kind, Namespace: u.Namespace, Name: u.Name, Target: u.Target.String(), Changed: u.Changed(), Rendered: !u.Pending, Skipped: u.Pending}
	if len(gaps) == 0 {
		if u.Kind == string(discover.Manifests) {
			out.Name = path.Dir(u.Name)
		}
		return out
	}
	g := gaps[max(0, slices.IndexFunc(gaps, evaluate.Gap.Blocks))]
	out.Reason, out.Skipped = g.Reason, g.Excluded
	if out.Rendered = u.Changed() && !g.Changed && !g.Blocks() && len(u.Objects) > 0; !out.Rendered {
		out.Changed = g.Changed
	}
	return out
}
