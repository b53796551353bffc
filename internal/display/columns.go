package display

import (
	"bytes"
	"strings"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Cell is the text of a table cell, with an optional function that colors it.
type Cell struct {
	Text  string
	Paint func(string) string
}

// Column is a column of a table. If the terminal is too narrow, the column with the highest dropOrder
// is dropped first, and one with 0 never.
type Column struct {
	title     string
	dropOrder int
	Cells     []Cell
}

// ColumnOf returns a column with a cell for each element of a list.
func ColumnOf[T any](title string, dropOrder int, list []T, text func(T) Cell) *Column {
	return &Column{title, dropOrder, lists.Map(list, func(x T) Cell {
		c := text(x)
		return Cell{Clean(c.Text), c.Paint}
	})}
}

// Uncolored turns a function that returns text into one that returns a Cell.
func Uncolored[T any](text func(T) string) func(T) Cell {
	return func(x T) Cell { return Cell{text(x), nil} }
}

// Title returns the heading of the column.
func (c *Column) Title() string { return c.title }

// Width is that of the widest cell or the title.
func (c *Column) Width() int {
	w := utf8.RuneCountInString(c.title)
	for _, x := range c.Cells {
		w = max(w, utf8.RuneCountInString(x.Text))
	}
	return w
}

// ColumnGap is the space between two columns.
const ColumnGap = 3

// Fit drops columns, those with the highest dropOrder first, until the rest fits.
func Fit(columns []*Column, width int) []*Column {
	for width > 0 && TableWidth(columns) > width {
		nextToDrop := -1
		for i, c := range columns {
			if c.dropOrder > 0 && (nextToDrop < 0 || c.dropOrder >= columns[nextToDrop].dropOrder) {
				nextToDrop = i
			}
		}
		if nextToDrop < 0 {
			return columns
		}
		columns = append(columns[:nextToDrop:nextToDrop], columns[nextToDrop+1:]...)
	}
	return columns
}

// TableWidth is the width of columns with their gaps.
func TableWidth(columns []*Column) int {
	total := -ColumnGap
	for _, c := range columns {
		total += c.Width() + ColumnGap
	}
	return total
}

// FormatTable returns the columns as aligned text. Colors are added after padding, so that they do not
// disturb the alignment.
func FormatTable(columns []*Column, style Style, headers bool) string {
	columns = Fit(columns, style.Width)
	widths := lists.Map(columns, (*Column).Width)
	var b strings.Builder
	var line bytes.Buffer
	row := func(get func(*Column) Cell) {
		line.Reset()
		for i, c := range columns {
			x := get(c)
			pad := strings.Repeat(" ", widths[i]-utf8.RuneCountInString(x.Text)+ColumnGap)
			if i == len(columns)-1 {
				pad = ""
			}
			text := x.Text
			if x.Paint != nil {
				text = x.Paint(text)
			}
			line.WriteString(text)
			line.WriteString(pad)
		}
		b.Write(bytes.TrimRight(line.Bytes(), " "))
		b.WriteByte('\n')
	}
	if headers {
		row(func(c *Column) Cell { return Cell{c.title, style.Bold} })
	}
	for i := range columns[0].Cells {
		row(func(c *Column) Cell { return c.Cells[i] })
	}
	return b.String()
}
