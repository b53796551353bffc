package yamlscan

import (
	"bytes"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
)

// Messages says how to treat warnings and errors that a command such as kubectl wrote into its
// redirected output.
type Messages int

// The treatments of messages.
const (
	// KeepMessages reads them as ordinary text, as for rendered output.
	KeepMessages Messages = iota
	// SkipWarnings skips warnings, and reads errors as ordinary text.
	SkipWarnings
	// RefuseErrors skips warnings, and fails on errors.
	RefuseErrors
)

// isMessage reports whether a line is a message that is not kept.
func (s *splitter) isMessage(line []byte) bool {
	if s.messages == KeepMessages || !inputfile.MayBeMessage(line[0]) {
		return false
	}
	return s.mayHaveMessageHere() && (inputfile.IsWarning(line) || s.isError(line))
}

func (s *splitter) isError(line []byte) bool {
	return s.messages == RefuseErrors && inputfile.IsError(line)
}

// mayHaveMessageHere reports whether a message may stand here: between documents, or in one that begins as
// kubectl's output does. Elsewhere, as in Helm values, "Warning:" may be a key.
func (s *splitter) mayHaveMessageHere() bool {
	if !s.hasContent || s.isPortioned {
		return true
	}
	return bytes.HasPrefix(s.buf, []byte("apiVersion:")) || bytes.HasPrefix(s.buf, []byte("{"))
}

// withoutMessage replaces a warning by an empty line, which keeps the line numbers. It fails on an
// error message.
func (s *splitter) withoutMessage(line []byte) ([]byte, error) {
	switch {
	case len(line) == 0 || !s.isMessage(line):
		return line, nil
	case !s.hasContent && inputfile.IsErrorKey(line, s.buffered()):
		return line, nil
	case s.isError(line):
		s.startLine = s.line + 1
		return nil, inputfile.ErrErrorMessage
	case !endsWithNewline(line) && len(line) >= ReadSize:
		return line, nil // no warning is that long
	}
	return []byte("\n"), nil
}

// buffered returns the buffered bytes after the latest line. It must not read, which would overwrite
// that line.
func (s *splitter) buffered() []byte {
	data, _ := s.r.Peek(s.r.Buffered()) // cannot fail
	return data
}
