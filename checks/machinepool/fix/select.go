package fix

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Select returns, by file, the edits of the fixes that do not overlap an earlier one. A fix is taken
// whole or not at all. Identical edits count once.
func Select(fixes []*model.Fix) map[string][]model.Edit {
	out := map[string][]model.Edit{}
	for _, f := range fixes {
		if overlapsNone(out, f.Edits) {
			for _, e := range f.Edits {
				if !slices.Contains(out[e.File], e) {
					out[e.File] = append(out[e.File], e)
				}
			}
		}
	}
	return out
}

func overlapsNone(taken map[string][]model.Edit, edits []model.Edit) bool {
	return !slices.ContainsFunc(edits, func(e model.Edit) bool {
		return slices.ContainsFunc(taken[e.File], func(o model.Edit) bool { return o != e && overlap(o, e) })
	})
}

// overlap reports edits that touch the same text. Two insertions at one place
// do not, and an insertion at the edge of a replacement does not.
func overlap(a, b model.Edit) bool {
	return before(a.Line, a.Column, b.EndLine, b.EndColumn) && before(b.Line, b.Column, a.EndLine, a.EndColumn) ||
		!isInsertion(a) && !isInsertion(b) && a.Line == b.Line && a.Column == b.Column
}

func isInsertion(e model.Edit) bool { return e.Line == e.EndLine && e.Column == e.EndColumn }

func before(line, column, otherLine, otherColumn int) bool {
	return line < otherLine || line == otherLine && column < otherColumn
}
