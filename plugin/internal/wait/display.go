package wait

import (
	"fmt"
	"io"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// display is a block of lines at the bottom of a terminal, which each reading replaces.
type display struct {
	out  io.Writer
	size func() (width, height int, err error)
	// rows is how many it takes now.
	rows int
}

const eraseRowAbove = "\x1b[A\x1b[2K"

// clear removes the block. It does nothing without a display.
func (d *display) clear() {
	if d != nil && d.rows > 0 {
		// Row by row, because tmux keeps a copy of a screen that is erased from its top.
		fmt.Fprint(d.out, "\r"+strings.Repeat(eraseRowAbove, d.rows))
		d.rows = 0
	}
}

// draw wraps long lines itself and stays within the screen, because the cursor can only
// return over rows that were counted and are still visible.
func (d *display) draw(headline string, lines []string) {
	width, height, err := d.size()
	if err != nil || width < 20 || height < 5 {
		width, height = 80, 24
	}
	rows := wrap(headline, "", width)
	for i, line := range lines {
		more := wrap(report.Clean(line), "  ", width)
		if len(rows)+len(more) > height-2 {
			rows = append(rows, fmt.Sprintf("  and %d more", len(lines)-i))
			break
		}
		rows = append(rows, more...)
	}
	for _, row := range rows {
		fmt.Fprintln(d.out, row)
	}
	d.rows = len(rows)
}

// wrap breaks a line into indented rows, at spaces where it can.
func wrap(line, indent string, width int) []string {
	var rows []string
	text := []rune(line)
	for prefix := indent; len(text) > 0; prefix = indent + "  " {
		end := min(len(text), width-1-len(prefix))
		for cut := end; end < len(text) && cut > 0; cut-- {
			if text[cut-1] == ' ' {
				end = cut
				break
			}
		}
		rows = append(rows, prefix+string(text[:end]))
		text = text[end:]
	}
	return rows
}
