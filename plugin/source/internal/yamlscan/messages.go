package yamlscan

import (
	"bytes"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
)

// withoutMessage filters one line of a file such as the result of `kubectl get -o yaml > pools.yaml 2>&1`.
// A warning becomes an empty line, which keeps the line numbers. An error message makes it fail, because
// the objects are then incomplete. Any other line is returned as it is.
func (s *splitter) withoutMessage(line []byte) ([]byte, error) {
	switch {
	case len(line) == 0 || !s.isMessage(line):
		return line, nil
	case !s.hasContent && inputfile.IsErrorKey(line, s.buffered()):
		return line, nil // The document's first key only looks like an error message.
	case s.isError(line):
		s.startLine = s.line + 1 // Errors are reported at startLine, so point it at the message.
		return nil, inputfile.ErrErrorMessage
	case !endsWithNewline(line) && len(line) >= ReadSize:
		return line, nil // The line fills the read buffer, and no warning is that long.
	}
	return []byte("\n"), nil
}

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
	if !s.hasContent { // It is between two documents.
		return true
	}
	if s.isPortioned {
		return true // The document is a long List, whose beginning is no longer in buf.
	}
	return bytes.HasPrefix(s.buf, []byte("apiVersion:")) || bytes.HasPrefix(s.buf, []byte("{"))
}

// buffered returns the buffered bytes after the latest line. It must not read, which would overwrite
// that line.
func (s *splitter) buffered() []byte {
	data, _ := s.r.Peek(s.r.Buffered()) // cannot fail
	return data
}
