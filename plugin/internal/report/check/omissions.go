package check

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// Omissions is what the limits have cut from the sections. An approval accepts that too, and the reviewer of
// a comment cannot run the command again, so the comment lists it in folded parts.
type Omissions struct {
	// Causes are the lines about edits and their effects.
	Causes []Fact
	// PoolsIfAccepted names the pools of the shortened sections about an accepted error, whose outcomes the
	// plan does not show. The label of each line is the section's title.
	PoolsIfAccepted []Fact
}

// OmissionsOf compares the lines that a report shows with those of all sections.
func OmissionsOf(v *Verdict, c document.Context, shown []Fact) Omissions {
	isShown := map[string]bool{}
	for _, f := range shown {
		isShown[f.statement] = true
	}

	var omitted Omissions
	sections := v.Sections(0)
	ifAccepted, _ := v.SectionsIfAccepted(0)
	for i, s := range slices.Concat(sections, ifAccepted) {
		if isIfAccepted := i >= len(sections); isIfAccepted {
			if names := s.whereText(c, 0); !isShown[names] {
				omitted.PoolsIfAccepted = append(omitted.PoolsIfAccepted, Fact{Label: s.Title(), Text: names})
			}
		}
		if s.isScaleDown {
			continue
		}

		trace := s.traceCauses(c)
		effects := lists.Map(trace.effects, func(e templateEffect) Fact { return e.fact })
		for _, f := range slices.Concat(trace.edits, trace.differences, effects, trace.newNames, trace.remarks) {
			if !isShown[f.statement] {
				isShown[f.statement] = true
				omitted.Causes = append(omitted.Causes, f)
			}
		}
	}
	return omitted
}
