package feed

import (
	"fmt"
	"io"
	"strings"

	"golang.org/x/term"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// WrapLine appends a newline to text. For a terminal it also wraps the text and keeps its indentation.
// Otherwise the text stays one line, which suits logs and grep.
func WrapLine(out io.Writer, text string) string { return wrap(text, terminalWidth(out)) }

func wrap(text string, width int) string {
	if width <= 0 {
		return text + "\n"
	}
	words := strings.TrimLeft(text, " ")
	indent := text[:len(text)-len(words)]
	return report.Style{Width: width}.Wrap(words, indent, indent+"  ") + "\n"
}

// terminalWidth returns 0 if out is not a terminal.
func terminalWidth(out io.Writer) int {
	file, ok := out.(interface{ Fd() uintptr })
	if !ok {
		return 0
	}
	width, _, err := term.GetSize(int(file.Fd()))
	if err != nil {
		return 0
	}
	return width
}

// MachineCounts formats the known counts of a pool, such as "2 up to date, 3 desired".
func MachineCounts(s pool.Status) string {
	var parts []string
	if s.UpToDate != nil {
		parts = append(parts, fmt.Sprintf("%d up to date", *s.UpToDate))
	}
	if s.Available != nil {
		parts = append(parts, fmt.Sprintf("%d available", *s.Available))
	}
	if s.Desired != nil {
		parts = append(parts, fmt.Sprintf("%d desired", *s.Desired))
	}
	return strings.Join(parts, ", ")
}
