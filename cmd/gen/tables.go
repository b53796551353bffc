package main

import (
	"fmt"
	"os"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/metrics"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/drain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// generatedTable is a table that is made from the code, inside a handwritten page of the manual.
type generatedTable struct {
	file string
	// columns are the header of the table, by which it is found in the page.
	columns []string
	rows    [][]string
}

func generatedTables() ([]generatedTable, error) {
	settings, err := settingsTable()
	if err != nil {
		return nil, err
	}
	return []generatedTable{settings, metricsTable(), operatorsTable()}, nil
}

func writeTables() error {
	tables, err := generatedTables()
	if err != nil {
		return err
	}

	for _, table := range tables {
		page, err := table.updatedPage()
		if err != nil {
			return err
		}
		if err := writeIfChanged(table.file, []byte(page)); err != nil {
			return err
		}
	}
	return nil
}

// updatedPage returns the text of the page with the current rows in place of the old ones.
func (t generatedTable) updatedPage() (string, error) {
	page, err := os.ReadFile(t.file)
	if err != nil {
		return "", err
	}

	header := tableRow(t.columns)
	before, after, found := strings.Cut(string(page), header)
	if !found {
		return "", fmt.Errorf("%s has no table with the header %q", t.file, header)
	}
	for strings.HasPrefix(after, "|") {
		_, after, _ = strings.Cut(after, "\n")
	}

	separator := strings.Repeat("|---", len(t.columns)) + "|\n"
	return before + header + separator + strings.Join(lists.Map(t.rows, tableRow), "") + after, nil
}

func tableRow(cells []string) string {
	escapeBars := strings.NewReplacer("|", `\|`).Replace
	return "| " + strings.Join(lists.Map(cells, escapeBars), " | ") + " |\n"
}

func codeSpan(text string) string { return "`" + text + "`" }

func metricsTable() generatedTable {
	table := generatedTable{file: "docs/fleets.md", columns: []string{"Gauge", "Meaning", "Labels"}}
	for _, gauge := range metrics.Definitions() {
		labels := strings.Join(lists.Map(gauge.Labels, codeSpan), ", ")
		table.rows = append(table.rows, []string{codeSpan(gauge.Name), gauge.Help, labels})
	}
	return table
}

func operatorsTable() generatedTable {
	table := generatedTable{
		file:    "docs/guides/drain.md",
		columns: []string{"Operator", "The drain waits until the operator", "The drain never finishes if", "What to do before the rollout"},
	}
	for _, op := range drain.OperatorSummaries() {
		advice := strings.ToUpper(op.Fix[:1]) + op.Fix[1:] + "."
		table.rows = append(table.rows, []string{op.Name, op.Until, op.BlockedIf, advice})
	}
	return table
}
