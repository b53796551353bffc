package plugin

import (
	"io"
	"os"

	"golang.org/x/term"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// sanitized keeps secrets and CI commands out of standard error, whichever command or
// library writes to it. A terminal is left as it is, so that progress bars can detect it.
func sanitized(w io.Writer) io.Writer {
	if file, ok := w.(*os.File); ok && term.IsTerminal(int(file.Fd())) && os.Getenv("CI") == "" {
		return w
	}
	return sanitizingWriter{w}
}

type sanitizingWriter struct{ out io.Writer }

// Write takes one whole message.
func (w sanitizingWriter) Write(message []byte) (int, error) {
	if _, err := io.WriteString(w.out, report.Sanitize(string(message))); err != nil {
		return 0, err
	}
	return len(message), nil
}

func isTerminal(w io.Writer) bool {
	file, ok := w.(interface{ Fd() uintptr })
	return ok && term.IsTerminal(int(file.Fd()))
}
