package feed

import (
	"context"
	"fmt"
	"io"
	"os"
	"strings"
	"sync"

	"golang.org/x/term"
	"k8s.io/klog/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/console"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
)

// Screen redraws the live view below the lines that a command prints. A nil Screen prints only the lines.
//
// Between two frames, the cursor rests on a blank row above the view. Erasing downwards from there needs
// no count of the rows, which a resize would make wrong.
type Screen struct {
	terminal *os.File
	color    bool

	// mu is needed because signals erase the view from other goroutines.
	mu                sync.Mutex
	isDrawn, isClosed bool
	// restoreEcho is set while the terminal does not echo. An echoed Enter would move the cursor into the view.
	restoreEcho func()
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
	console.BeforeSignals(s.erasedDuring)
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

	rows := explain.LiveRows(view, display.Style{Width: width, Color: s.color}, height/2)
	frame := wrapOff + "\n" + strings.Join(rows, "\n") + wrapOn + fmt.Sprintf(cursorUpFormat, len(rows))
	if s.color {
		frame += resetColor // The last row may be cut within a colour.
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	if s.isClosed {
		return
	}
	if restore := console.DisableEcho(s.terminal); restore != nil {
		s.restoreEcho = restore
	}
	if s.isDrawn {
		frame = eraseView + frame
	}
	fmt.Fprint(s.terminal, frame) // A single write does not flicker.
	s.isDrawn = true
}

// Erase removes the view, and restores the terminal's settings. It must be called before any other output.
func (s *Screen) Erase() {
	if s != nil {
		s.erasedDuring(func() {})
	}
}

// erasedDuring erases the view, and lets nothing draw it until action has returned.
func (s *Screen) erasedDuring(action func()) {
	s.mu.Lock()
	defer s.mu.Unlock()

	// In the background, the cursor is at the shell's prompt, and the settings are the shell's.
	if s.isDrawn && !console.InBackground(s.terminal) {
		fmt.Fprint(s.terminal, eraseView)
		if s.restoreEcho != nil {
			s.restoreEcho()
		}
	}
	s.isDrawn, s.restoreEcho = false, nil
	action()
}

// CloseWith returns the function that erases the view for good, which the command must defer. The end of the
// context calls it too, because the program may exit soon after Ctrl-C without running deferred functions.
func (s *Screen) CloseWith(ctx context.Context) (closeNow func()) {
	if s == nil {
		return func() {}
	}

	closeScreen := func() { s.erasedDuring(func() { s.isClosed = true }) }
	stop := context.AfterFunc(ctx, closeScreen)
	return func() {
		stop()
		closeScreen()
	}
}

// PrintLine prints a line that stays in the scrollback. The view is gone until the next Draw.
func (s *Screen) PrintLine(w io.Writer, line string) {
	s.Erase()
	fmt.Fprint(w, WrapLine(w, line))
}
