package feed

import (
	"fmt"
	"io"
	"os"
	"strings"
	"sync"

	"golang.org/x/term"
	"k8s.io/klog/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/console"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// Screen redraws the live view below the lines that a command prints. A nil Screen prints only the lines.
//
// Between two frames, the cursor rests on a blank row above the view. Erasing downwards from there needs
// no count of the rows, which a resize would make wrong.
type Screen struct {
	terminal *os.File
	color    bool

	// mu is needed because Ctrl-Z erases the view from another goroutine.
	mu      sync.Mutex
	isDrawn bool
}

const (
	// eraseView clears the cursor's row, and then everything after its first column, because tmux saves a copy
	// of a screen that is erased from its corner. It ends by moving up and down again, so that a script which
	// reads the terminal finds the next text at the start of a line.
	eraseView = "\r\x1b[K\x1b[C\x1b[J\r\x1b[A\n"
	// Without wrapping, the cursor finds its way back even if the window narrows during a frame.
	wrapOff, wrapOn = "\x1b[?7l", "\x1b[?7h"
	resetColor      = "\x1b[0m"
	cursorUpFormat  = "\r\x1b[%dA"

	minWidth, minHeight = 20, 4
)

// NewScreen returns nil unless out is a terminal that a person is likely to watch.
func NewScreen(out io.Writer, color bool) *Screen {
	file, ok := out.(*os.File)
	if !ok || terminalWidth(file) == 0 || os.Getenv("CI") != "" || os.Getenv("TERM") == "dumb" {
		return nil
	}
	// From -v=2 on, libraries log at any time, and would write into the view.
	if klog.V(2).Enabled() || !console.EnableEscapes(file) {
		return nil
	}
	s := &Screen{terminal: file, color: color}
	console.BeforeSuspend(s.Erase)
	return s
}

// CanDraw reports whether Draw would show the view now.
func (s *Screen) CanDraw() bool {
	_, _, ok := s.window()
	return ok
}

func (s *Screen) window() (width, height int, canDraw bool) {
	if s == nil || console.InBackground(s.terminal) {
		return 0, 0, false
	}
	width, height, err := term.GetSize(int(s.terminal.Fd()))
	return width, height, err == nil && width >= minWidth && height >= minHeight
}

// Draw replaces the view. It uses at most half the window, because rows that scroll off cannot be erased.
func (s *Screen) Draw(view pool.View) {
	width, height, canDraw := s.window()
	if !canDraw {
		s.Erase()
		return
	}

	rows := report.LiveRows(pool.WrapView(view), report.Style{Width: width, Color: s.color}, height/2)
	frame := wrapOff + "\n" + strings.Join(rows, "\n") + wrapOn + fmt.Sprintf(cursorUpFormat, len(rows))
	if s.color {
		frame += resetColor // The last row may be cut within a colour.
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	if s.isDrawn {
		frame = eraseView + frame
	}
	fmt.Fprint(s.terminal, frame) // A single write does not flicker.
	s.isDrawn = true
}

// Erase removes the view. It must be called before any other output, and before the command ends.
func (s *Screen) Erase() {
	if s == nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.isDrawn && !console.InBackground(s.terminal) { // In the background, the cursor is at the shell's prompt.
		fmt.Fprint(s.terminal, eraseView)
	}
	s.isDrawn = false
}

// PrintLine prints a line that stays in the scrollback. The view is gone until the next Draw.
func (s *Screen) PrintLine(w io.Writer, line string) {
	s.Erase()
	fmt.Fprint(w, WrapLine(w, line))
}
