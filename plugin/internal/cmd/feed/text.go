package feed

import (
	"fmt"
	"io"
	"strings"

	"golang.org/x/term"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// Line ends a line of text. For a terminal it is wrapped between words, under its own
// indentation. For anything else it stays one line, which suits logs and grep.
func Line(out io.Writer, text string) string { return wrap(text, terminalWidth(out)) }

func wrap(text string, width int) string {
	if width <= 0 {
		return text + "\n"
	}
	words := strings.TrimLeft(text, " ")
	indent := text[:len(text)-len(words)]
	return report.Style{Width: width}.Wrap(words, indent, indent+"  ") + "\n"
}

// terminalWidth is 0 for what is no terminal.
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

// Machines gives the counts of a pool. It is empty if nothing is counted.
func Machines(s pool.Status) string {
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
