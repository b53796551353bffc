package yamlscan

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"runtime/debug"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/firstline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// chunk is the text of one document of a stream.
type chunk struct {
	data []byte
	// line is the file's line at which data begins, counted from 1.
	line int
	// jumps correct the line numbers if parts of the document were cut out.
	jumps []jump
	// continues is set for a portion of a long document that continues in the next chunk.
	continues bool
	// rendered text has no lines in any file: its positions are zero.
	rendered bool
	// template is the chart template from Helm's "# Source:" comment.
	template string
	// firstLine is a line such as #cloud-config above the text.
	firstLine string
}

// splitter cuts a stream of YAML or JSON into documents without parsing it. This is exact for YAML,
// where "---" or "..." at the start of a line is always a marker, even inside a scalar. JSON objects
// are cut where the next one begins on a new line.
type splitter struct {
	r                *bufio.Reader
	line             int // lines read so far
	maxDocumentBytes int64
	// maxFileBytes is 0 for no limit.
	maxFileBytes, bytesRead int64
	// messages says how to treat the warnings and errors that kubectl wrote into its redirected output.
	messages Messages

	// The document that is being collected.
	buf          []byte
	startLine    int
	hasContent   bool   // something that is no comment was seen
	hasDirective bool   // a %TAG line was seen
	template     string // becomes chunk.template
	// preamble is the start of the comments above the content.
	preamble []byte

	// A List from kubectl can be too long to keep in memory, so next may return it in portions. Whenever
	// buf exceeds portionThreshold, portionLength returns how many of its leading bytes are complete
	// items, or 0. If portionLength is nil, documents stay whole.
	portionLength    func([]byte) int
	portionThreshold int
	// resumesDocument is set if the previous chunk was a portion, so that next keeps buf.
	resumesDocument bool
	// isPortioned is set from the first portion to the end of that document.
	isPortioned bool

	// pushedBack is the start of a line that belongs to the next document.
	pushedBack []byte
	// err has ended the input, and is usually io.EOF.
	err error

	// newBuffer returns a buffer for the next document; nil allocates one.
	newBuffer func() []byte
}

var (
	byteOrderMark = []byte("\xEF\xBB\xBF")
	errTooLong    = errors.New("document too long")
	errNoText     = errors.New("not a text")
)

// ReadSize is the splitter's buffer size. A bufio.Reader of this size is used directly.
const ReadSize = 64 << 10

const (
	hugeBufferSize  = 32 << 20
	maxPreambleSize = 512
)

func newSplitter(r io.Reader, limit int64) *splitter {
	return &splitter{r: bufio.NewReaderSize(r, ReadSize), maxDocumentBytes: limit}
}

// wrapError adds the position to an error of next.
func (s *splitter) wrapError(file string, err error) error {
	at := model.Position{File: file, Line: s.startLine}
	switch {
	case errors.Is(err, errTooLong):
		err = input.TooLong(s.maxDocumentBytes)
		return &input.Error{Position: at, Problem: "a document of " + err.Error(), Err: err}
	case errors.Is(err, inputfile.ErrErrorMessage):
		return &input.Error{Position: at, Problem: err.Error(), Err: err}
	case errors.Is(err, errNoText):
		return &input.Error{Position: at, Problem: "not UTF-8 text", Err: err}
	}
	return input.FileError(file, err)
}

// next returns the next document that has content, or a portion of a long one. It returns io.EOF after
// the last.
func (s *splitter) next() (chunk, error) {
	if !s.resumesDocument {
		s.reset()
	}
	s.resumesDocument = false
	for {
		s.collectBufferedLines()
		if err := s.checkSize(); err != nil {
			return chunk{}, err
		}

		// The next line may end the document, or is not fully buffered. A read error is handled last,
		// because io.EOF can come together with the final line.
		piece, err := s.readLineStart()
		piece, messageErr := s.withoutMessage(piece)
		if messageErr != nil {
			return chunk{}, messageErr
		}
		if len(piece) > 0 {
			if s.addLine(piece) { // The line ends a document.
				return s.takeDocument(), nil
			}
			if err == nil {
				err = s.finishLine(piece)
			}
		}
		if err := s.checkSize(); err != nil {
			return chunk{}, err
		}
		if err != nil {
			return s.endInput(err)
		}
		if portion, ok := s.takePortion(); ok {
			return portion, nil
		}
	}
}

// endInput handles an error of the reader. At io.EOF it returns the last document first, and the error
// is left for the following call of next.
func (s *splitter) endInput(err error) (chunk, error) {
	s.err = err
	if (s.hasContent || s.hasDirective) && errors.Is(err, io.EOF) {
		return s.takeDocument(), nil
	}
	return chunk{}, err
}

// atEOF reports whether the end of the input was read with the last document.
func (s *splitter) atEOF() bool { return s.pushedBack == nil && errors.Is(s.err, io.EOF) }

// collectBufferedLines is the fast path: it takes all buffered lines at once that certainly continue
// the document.
func (s *splitter) collectBufferedLines() {
	if !s.hasContent || s.pushedBack != nil {
		return
	}
	data := s.buffered()
	data = data[:bytes.LastIndexByte(data, '\n')+1]
	n := 0
	for n < len(data) && !mayEndDocument(data[n:]) && !s.isMessage(data[n:]) {
		n += nextUnindented(data[n:])
	}
	s.line += bytes.Count(data[:n], []byte{'\n'})
	s.collect(data[:n])
	s.bytesRead += int64(n)
	_, _ = s.r.Discard(n) // cannot fail
}

// mayEndDocument reports whether a complete line may be a marker, or begin another JSON object.
func mayEndDocument(line []byte) bool {
	switch line[0] {
	case '{', byteOrderMark[0]:
		return true
	case '-', '.':
		return line[1] == line[0] // the start of "---" or "..."
	}
	return false
}

// readLineStart returns the beginning of the next line: all of it, unless it is longer
// than the read buffer.
func (s *splitter) readLineStart() ([]byte, error) {
	if s.pushedBack != nil {
		piece := s.pushedBack
		s.pushedBack = nil
		return piece, nil
	}
	if s.err != nil {
		return nil, s.err
	}
	return s.readSlice()
}

// readSlice reads up to the end of a line or of the buffer.
func (s *splitter) readSlice() ([]byte, error) {
	piece, err := s.r.ReadSlice('\n')
	s.bytesRead += int64(len(piece))
	if s.maxFileBytes > 0 && s.bytesRead > s.maxFileBytes {
		return nil, input.TooLong(s.maxFileBytes)
	}
	if errors.Is(err, bufio.ErrBufferFull) {
		err = nil
	}
	return piece, err
}

// finishLine reads the rest of a line that did not fit into the read buffer, and counts the line.
func (s *splitter) finishLine(piece []byte) error {
	for !endsWithNewline(piece) {
		more, err := s.readSlice()
		if len(more) == 0 {
			return err
		}
		if s.hasContent {
			s.collect(more)
		}
		if err == nil {
			err = s.checkSize()
		}
		if err != nil {
			return err
		}
		piece = more
	}
	s.line++
	return nil
}

// checkSize enforces the document limit. It also rejects long binary data early, since a device may
// never end.
func (s *splitter) checkSize() error {
	switch n := len(s.buf); {
	case int64(n) > s.maxDocumentBytes:
		return errTooLong
	case isDueForBinaryCheck(n) && bytes.IndexByte(s.buf, 0) >= 0:
		return errNoText
	}
	return nil
}

// isDueForBinaryCheck is true while a document passes portionSize. Searching it at every size would take
// quadratic time.
func isDueForBinaryCheck(size int) bool { return size > portionSize && size <= portionSize+ReadSize }

// takePortion hands out the beginning of a long document, and keeps the rest in buf.
func (s *splitter) takePortion() (c chunk, ok bool) {
	if s.portionLength == nil || len(s.buf) <= s.portionThreshold {
		return chunk{}, false
	}
	n := s.portionLength(s.buf)
	if n == 0 {
		s.portionThreshold *= 2 // Each attempt scans all of buf, so do not try again at every line.
		return chunk{}, false
	}
	c = chunk{data: s.buf[:n:n], line: s.startLine, continues: true}
	s.buf = append(make([]byte, 0, 2*portionSize), s.buf[n:]...)
	s.startLine += bytes.Count(c.data, []byte{'\n'})
	s.portionThreshold = portionSize
	s.resumesDocument = true
	s.isPortioned = true
	return c, true
}

// addLine handles the start of a line, and reports whether that ends the current document.
func (s *splitter) addLine(line []byte) (done bool) {
	if !s.hasContent {
		s.addLeadingLine(line)
		return false
	}
	switch {
	case isStartMarker(line), s.startsNextJSONObject(line):
		s.pushedBack = bytes.Clone(line)
		return true
	case isMarker(line, '.'):
		// "..." belongs to no document. The next one gets a comment in its place, so that the line is
		// counted, and any unread rest of it is skipped.
		s.pushedBack = []byte("#\n")
		if !endsWithNewline(line) {
			s.pushedBack = s.pushedBack[:1]
		}
		return true
	}
	s.collect(line)
	return false
}

// isStartMarker matches "---", also after the byte order mark that concatenating files leaves.
func isStartMarker(line []byte) bool {
	return isMarker(line, '-') || line[0] == byteOrderMark[0] && isMarker(bytes.TrimPrefix(line, byteOrderMark), '-')
}

// startsNextJSONObject detects consecutive JSON objects, as jq prints them. As YAML, they would be invalid.
func (s *splitter) startsNextJSONObject(line []byte) bool {
	return line[0] == '{' && s.buf[0] == '{' && lastNonSpaceByte(s.buf) == '}'
}

// collect appends text to the document. It frees a huge buffer right after growing it, since the
// garbage collector would keep all earlier buffers for too long.
func (s *splitter) collect(text []byte) {
	if size := cap(s.buf); size >= hugeBufferSize && len(s.buf)+len(text) > size {
		s.buf = append(make([]byte, 0, size+size/2), s.buf...)
		debug.FreeOSMemory()
	}
	s.buf = append(s.buf, text...)
}

// reset begins an empty document at the current line.
func (s *splitter) reset() {
	if s.buf == nil && s.newBuffer != nil {
		s.buf = s.newBuffer()
	}
	s.buf = s.buf[:0]
	s.hasContent, s.hasDirective = false, false
	s.isPortioned = false
	s.startLine = s.line + 1
}

// takeDocument returns the finished document. The next one gets a new buffer.
func (s *splitter) takeDocument() chunk {
	c := chunk{data: s.buf, line: s.startLine, template: s.template, firstLine: firstline.Of(s.preamble)}
	s.buf, s.template, s.preamble = nil, "", s.preamble[:0]
	return c
}
