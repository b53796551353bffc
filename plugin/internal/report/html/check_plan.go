package html

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/poolplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/plantable"
)

// planTable is the plan without its empty columns.
type planTable struct {
	Headers []string
	Lines   [][]plantable.Cell
}

func newPlanTable(plan []poolplan.Row, limit int) planTable {
	lines := plantable.Lines(plan, limit)
	columns := plantable.Columns(lines)
	return planTable{
		Headers: lists.Map(columns, func(i int) string { return plantable.Headers[i] }),
		Lines: lists.Map(lines, func(line plantable.Line) []plantable.Cell {
			return lists.Map(columns, func(i int) plantable.Cell { return line.Cells[i] })
		}),
	}
}
