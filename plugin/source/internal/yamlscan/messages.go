package yamlscan

import (
	"bytes"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
)

// Messages says what becomes of the lines that commands wrote to standard error, between and below their output.
type Messages int

// The treatments of messages.
const (
	// KeepMessages reads them as any other text, as in a render.
	KeepMessages Messages = iota
	// SkipWarnings is for a file that need not be the output of a command.
	SkipWarnings
	// RefuseErrors also skips warnings.
	RefuseErrors
)

// isMessage reports whether a line is a message that is not kept.
func (s *splitter) isMessage(line []byte) bool {
	if s.messages == KeepMessages || !inputfile.MayBeMessage(line[0]) {
		return false
	}
	return s.followsOutput() && (inputfile.IsWarning(line) || s.isError(line))
}

func (s *splitter) isError(line []byte) bool {
	return s.messages == RefuseErrors && inputfile.IsError(line)
}

// followsOutput is false within a document that does not begin as kubectl's do. Values may have any key.
func (s *splitter) followsOutput() bool {
	if !s.content || s.cut {
		return true
	}
	return bytes.HasPrefix(s.buf, []byte("apiVersion:")) || bytes.HasPrefix(s.buf, []byte("{"))
}

// withoutMessage puts an empty line in the place of a warning, so that lines keep their numbers.
func (s *splitter) withoutMessage(line []byte) ([]byte, error) {
	switch {
	case len(line) == 0 || !s.isMessage(line):
		return line, nil
	case !s.content && inputfile.IsErrorKey(line, s.buffered()):
		return line, nil
	case s.isError(line):
		s.start = s.line + 1
		return nil, inputfile.ErrErrorMessage
	case !complete(line) && len(line) >= ReadSize:
		return line, nil // no warning is that long
	}
	return []byte("\n"), nil
}

// buffered is what follows the latest line. It reads nothing, which would overwrite that line.
func (s *splitter) buffered() []byte {
	data, _ := s.r.Peek(s.r.Buffered()) // as much is there
	return data
}
