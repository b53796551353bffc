package ci

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/poolplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/plantable"
)

// The budgets in bytes of the plan's table, and of the steps of upgrades.
const (
	planBudget   = 3500
	ordersBudget = 2000
)

// writePlan writes the table of the changed pools, and returns those that it names.
func (m *markdown) writePlan(plan []poolplan.Row) (isNamed map[poolplan.Key]bool) {
	lines := plantable.Lines(plan, m.Style.Limit)
	if len(lines) == 0 {
		return nil
	}
	head, rows := planTable(lines)
	m.WriteString("\n" + head)
	written := m.writeWithinBudget(planBudget, rows)

	isNamed = map[poolplan.Key]bool{}
	for _, line := range lines[:written] {
		if line.NamesAll {
			for _, row := range line.Rows {
				isNamed[row.Key()] = true
			}
		}
	}
	return isNamed
}

// writeRestOfPlan names the other pools in a table, which is folded unless it has a deletion that needs an approval.
// It reports whether each pool that needs an approval had room.
func (m *markdown) writeRestOfPlan(plan []poolplan.Row, isNamed map[poolplan.Key]bool) (isComplete bool) {
	rest := lists.Filter(lists.Pointers(plan), func(row *poolplan.Row) bool { return !isNamed[row.Key()] })
	if len(rest) == 0 {
		return true
	}
	lines := plantable.LinesNamingAll(rest)
	head, rows := planTable(lines)
	attribute := ""
	if slices.ContainsFunc(rest, func(row *poolplan.Row) bool { return row.NeedsApproval && row.Has(poolplan.Deleted) }) {
		attribute = " open"
	}
	m.printf("\n<details%s><summary>The names of %s</summary>\n\n%s", attribute, display.Count(len(rest), "pool"), head)
	written := m.writeWithinBudget(omittedBudget, rows)
	m.printf("\n</details>\n")

	return !slices.ContainsFunc(lines[written:], func(cut plantable.Line) bool {
		return slices.ContainsFunc(cut.Rows, func(row *poolplan.Row) bool { return row.NeedsApproval })
	})
}

func planTable(lines []plantable.Line) (head string, rows []string) {
	columns := plantable.Columns(lines)
	head = tableRow(lists.Map(columns, func(i int) string { return plantable.Headers[i] })...) + strings.Repeat("|---", len(columns)) + "|\n"
	return head, lists.Map(lines, func(line plantable.Line) string {
		return tableRow(lists.Map(columns, func(i int) string { return planCell(line.Cells[i]) })...)
	})
}

func planCell(cell plantable.Cell) string {
	var text strings.Builder
	for _, span := range cell {
		switch code := "`" + mask.Text(span.Text) + "`"; {
		case span.Code && escapeMarkdown(code) == code: // Any other name could end the span or the cell.
			text.WriteString(code)
		case span.Strong:
			text.WriteString("**" + escapeAndMask(span.Text) + "**")
		default:
			text.WriteString(escapeAndMask(span.Text))
		}
	}
	return text.String()
}
