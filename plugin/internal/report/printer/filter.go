package printer

import (
	"bytes"
	"io"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// WriteFunc writes a document in one format.
type WriteFunc = func(io.Writer, document.Document, document.Context) error

// Filtered passes the output of a format through a filter.
func Filtered(write WriteFunc, filter func(string) string) WriteFunc {
	return func(w io.Writer, doc document.Document, c document.Context) error {
		lines := &lineFilter{out: w, filter: filter}
		if err := write(lines, doc, c); err != nil {
			return err
		}
		return lines.flush()
	}
}

// lineFilter buffers an unfinished line, so that the filter never sees half of a pattern.
type lineFilter struct {
	out     io.Writer
	filter  func(string) string
	pending bytes.Buffer
}

// Write implements io.Writer.
func (l *lineFilter) Write(p []byte) (int, error) {
	end := bytes.LastIndexByte(p, '\n') + 1
	if end > 0 {
		l.pending.Write(p[:end])
		if err := l.flush(); err != nil {
			return 0, err
		}
	}
	l.pending.Write(p[end:])
	return len(p), nil
}

func (l *lineFilter) flush() error {
	defer l.pending.Reset()
	_, err := io.WriteString(l.out, l.filter(l.pending.String()))
	return err
}
