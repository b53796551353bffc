package feed

import (
	"fmt"
	"io"
	"strings"

	"golang.org/x/term"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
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
	return display.Style{Width: width}.Wrap(words, indent, indent+"  ") + "\n"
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

// LargeFleetSize is the number of pools above which a command prints only grouped changes of state.
const LargeFleetSize = 50

// FinishedMachines is the short line for a finished machine below the live view, such as "6 of 24 machines done".
// It is "" for any other change.
func FinishedMachines(c pool.Change) string {
	if !c.FinishedMachine() || c.Now.Desired == nil {
		return ""
	}

	desired := *c.Now.Desired
	if !c.Before.Rolling && !c.Now.Rolling {
		return fmt.Sprintf("%d available, %d desired", *c.Now.Available, desired)
	}
	if done := desired - *c.Now.Rollout.Outdated; done > 0 { // After a second edit, the extra machine is outdated too.
		return fmt.Sprintf("%d of %d machines done", done, desired)
	}
	return ""
}

// NewTarget names what an edit has given a pool to roll out, such as "new target: 4.19.5 -> 4.20.9". It is ""
// if that has not changed, or if the same line names the edit as its new cause.
func NewTarget(c pool.Change) string {
	if !c.HasNewTarget() || c.HasNewCause() && c.Now.Reason() == health.SpecChanged {
		return ""
	}

	target := c.Now.Rollout.Target
	if target.Text == c.Before.Rollout.Target.Text && target.Payload != "" {
		return "new target: " + target.Text + " (payload " + target.Payload + ")"
	}
	return "new target: " + target.Text
}
