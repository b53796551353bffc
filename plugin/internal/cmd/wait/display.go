package wait

import (
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// display is a block of lines at the bottom of a terminal, which each poll redraws.
type display struct {
	out  io.Writer
	size func() (width, height int, err error)
	// rows is the current height of the block.
	rows int
}

const eraseRowAbove = "\x1b[A\x1b[2K"

// clear erases the block. It does nothing if d is nil.
func (d *display) clear() {
	if d != nil && d.rows > 0 {
		// Erase row by row, because tmux saves a copy of a screen that is erased from the top.
		fmt.Fprint(d.out, "\r"+strings.Repeat(eraseRowAbove, d.rows))
		d.rows = 0
	}
}

// draw prints as many lines as fit, because rows that scroll off the screen cannot be erased.
func (d *display) draw(headline string, lines []string) {
	width, height, err := d.size()
	if err != nil || width < 20 || height < 5 {
		width, height = 80, 24
	}
	style := report.Style{Width: width - 1}
	block := style.Wrap(headline, "", "  ")
	for i, line := range lines {
		longer := block + "\n" + style.Wrap(report.Clean(line), "  ", "    ")
		if screenRows(longer, width) > height-2 {
			block += fmt.Sprintf("\n  and %d more", len(lines)-i)
			break
		}
		block = longer
	}
	fmt.Fprintln(d.out, block)
	d.rows = screenRows(block, width)
}

// screenRows counts the rows that a text takes, including those that the terminal wraps.
func screenRows(text string, width int) int {
	rows := 0
	for line := range strings.SplitSeq(text, "\n") {
		rows += 1 + max(utf8.RuneCountInString(line)-1, 0)/width
	}
	return rows
}
