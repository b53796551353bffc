package cli

import (
	"io"
	"os"
	"strings"

	"golang.org/x/term"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
)

// Sanitized wraps standard error so that no command or library can print secrets or CI workflow
// commands to it. A terminal outside CI is not wrapped, so that progress bars can detect it.
func Sanitized(w io.Writer) io.Writer {
	if file, ok := w.(*os.File); ok && term.IsTerminal(int(file.Fd())) && os.Getenv("CI") == "" {
		return w
	}
	return sanitizingWriter{w}
}

type sanitizingWriter struct{ out io.Writer }

// Write expects a whole message in each call.
func (w sanitizingWriter) Write(message []byte) (int, error) {
	if _, err := io.WriteString(w.out, display.Sanitize(string(message))); err != nil {
		return 0, err
	}
	return len(message), nil
}

func isTerminal(w io.Writer) bool {
	file, ok := w.(interface{ Fd() uintptr })
	return ok && term.IsTerminal(int(file.Fd()))
}

// EscapeControlChars replaces control characters, which could manipulate a terminal. It keeps tabs and
// line breaks, because an error may list several files.
func EscapeControlChars(s string) string {
	return strings.Map(func(r rune) rune {
		if r == '\n' || r == '\t' {
			return r
		}
		if r < 0x20 || (r >= 0x7f && r < 0xa0) {
			return '\uFFFD'
		}
		return r
	}, display.Sanitize(s))
}
