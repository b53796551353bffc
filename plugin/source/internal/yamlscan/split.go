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
	// line of the first byte of data in the file, from 1.
	line int
	// jumps correct lines where lines of the document are left out.
	jumps []jump
	// more is set when the document goes on after the text.
	more bool
	// rendered text has no lines in any file: its positions are zero.
	rendered bool
	// template is where Helm says that the text came from.
	template string
	// firstLine is a line such as #cloud-config above the text.
	firstLine string
}

// splitter cuts a stream of YAML or JSON into documents without parsing it. In
// YAML a line that begins with "---" or "..." is a document marker wherever it
// stands, also inside of a scalar, so this is exact. JSON objects are cut where
// one ends and the next begins on a line of its own.
type splitter struct {
	r    *bufio.Reader
	line int // lines read so far
	max  int64
	// fileMax, unless 0, bounds the bytes of all documents; bytes counts them.
	fileMax, bytes int64
	messages       Messages

	// The document that is being collected.
	buf       []byte
	start     int
	content   bool // something that is no comment was seen
	directive bool // a %TAG line was seen
	template  string
	// top is the beginning of what stands above the content.
	top []byte

	// portion is asked about a document of more than ask bytes how many at its
	// beginning can be taken before the rest is read; nil if none can.
	portion func([]byte) int
	ask     int
	// partly is set when the beginning of the document was taken.
	partly bool
	// cut stays set until that document ends.
	cut bool

	// again is the first piece of a line to be read once more.
	again []byte
	err   error

	// fresh returns a buffer for the next document; nil allocates one.
	fresh func() []byte
}

var (
	byteOrderMark = []byte("\xEF\xBB\xBF")
	errTooLong    = errors.New("document too long")
	errNoText     = errors.New("not a text")
)

// ReadSize is the size of a buffered reader that is used as it is, without a second buffer.
const ReadSize = 64 << 10

const (
	hugeSize = 32 << 20
	topSize  = 512
)

func newSplitter(r io.Reader, limit int64) *splitter {
	return &splitter{r: bufio.NewReaderSize(r, ReadSize), max: limit}
}

// error says where and why next failed.
func (s *splitter) error(file string, err error) error {
	at := model.Position{File: file, Line: s.start}
	switch {
	case errors.Is(err, errTooLong):
		err = input.TooLong(s.max)
		return &input.Error{Position: at, Problem: "a document of " + err.Error(), Err: err}
	case errors.Is(err, inputfile.ErrErrorMessage):
		return &input.Error{Position: at, Problem: err.Error(), Err: err}
	case errors.Is(err, errNoText):
		return &input.Error{Position: at, Problem: "not UTF-8 text", Err: err}
	}
	return input.FileError(file, err)
}

// next returns the next document that has content, io.EOF after the last one.
// After errTooLong, start is the line where the long document begins.
func (s *splitter) next() (chunk, error) {
	if !s.partly {
		s.reset()
	}
	s.partly = false
	for {
		s.advance()
		if err := s.tooLong(); err != nil {
			return chunk{}, err
		}
		piece, err := s.read()
		piece, refusal := s.withoutMessage(piece)
		if refusal != nil {
			return chunk{}, refusal
		}
		if len(piece) > 0 {
			if s.add(piece) {
				return s.take(), nil
			}
			if err == nil {
				err = s.rest(piece)
			}
		}
		if err := s.tooLong(); err != nil {
			return chunk{}, err
		}
		if err == nil {
			if c := s.begin(); c.more {
				return c, nil
			}
			continue
		}
		s.err = err
		if (s.content || s.directive) && errors.Is(err, io.EOF) {
			return s.take(), nil
		}
		return chunk{}, err
	}
}

// ended reports whether no document follows: the end was read with the last one.
func (s *splitter) ended() bool { return s.again == nil && errors.Is(s.err, io.EOF) }

// advance takes the lines at once that are in the read buffer already and certainly
// go on with the document.
func (s *splitter) advance() {
	if !s.content || s.again != nil {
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
	s.bytes += int64(n)
	_, _ = s.r.Discard(n) // as much is there
}

// mayEndDocument looks at the beginning of a line that has its line break.
func mayEndDocument(line []byte) bool {
	switch line[0] {
	case '{', byteOrderMark[0]:
		return true
	case '-', '.':
		return line[1] == line[0]
	}
	return false
}

// read returns the beginning of the next line: all of it, unless it is longer
// than the read buffer.
func (s *splitter) read() ([]byte, error) {
	if s.again != nil {
		piece := s.again
		s.again = nil
		return piece, nil
	}
	if s.err != nil {
		return nil, s.err
	}
	return s.slice()
}

// slice reads up to the end of a line or of the buffer.
func (s *splitter) slice() ([]byte, error) {
	piece, err := s.r.ReadSlice('\n')
	if s.bytes += int64(len(piece)); s.fileMax > 0 && s.bytes > s.fileMax {
		return nil, input.TooLong(s.fileMax)
	}
	if errors.Is(err, bufio.ErrBufferFull) {
		err = nil
	}
	return piece, err
}

// rest copies what is left of a line that did not fit into the read buffer.
func (s *splitter) rest(piece []byte) error {
	for !complete(piece) {
		more, err := s.slice()
		if len(more) == 0 {
			return err
		}
		if s.content {
			s.collect(more)
		}
		if err == nil {
			err = s.tooLong()
		}
		if err != nil {
			return err
		}
		piece = more
	}
	s.line++
	return nil
}

// tooLong looks at the length of the document, and in time whether what is long
// is a text at all: a device may have no end.
func (s *splitter) tooLong() error {
	switch n := len(s.buf); {
	case int64(n) > s.max:
		return errTooLong
	case n > portionSize && n <= portionSize+ReadSize && bytes.IndexByte(s.buf, 0) >= 0:
		return errNoText
	}
	return nil
}

// begin takes the beginning of a long document, if that is possible.
func (s *splitter) begin() (c chunk) {
	if s.portion == nil || len(s.buf) <= s.ask {
		return c
	}
	n := s.portion(s.buf)
	if n == 0 {
		s.ask *= 2
		return c
	}
	c = chunk{data: s.buf[:n:n], line: s.start, more: true}
	s.buf = append(make([]byte, 0, 2*portionSize), s.buf[n:]...)
	s.start += bytes.Count(c.data, []byte{'\n'})
	s.ask, s.partly = portionSize, true
	s.cut = true
	return c
}

// add takes the beginning of a line and reports whether the document before it
// is finished.
func (s *splitter) add(line []byte) (done bool) {
	if !s.content {
		s.lead(line)
		return false
	}
	switch {
	case isMarker(line, '-'), line[0] == byteOrderMark[0] && isMarker(bytes.TrimPrefix(line, byteOrderMark), '-'):
		s.again = bytes.Clone(line)
		return true
	case isMarker(line, '.'):
		// The marker belongs to no document: go on as if it were a comment.
		s.again = []byte("#\n")
		if !complete(line) {
			s.again = s.again[:1]
		}
		return true
	}
	if line[0] == '{' && s.buf[0] == '{' && lastByte(s.buf) == '}' {
		// One JSON object after the other: in YAML a comma would be missing.
		s.again = bytes.Clone(line)
		return true
	}
	s.collect(line)
	return false
}

// collect adds text to the document. The buffer of a very long one is freed as
// soon as it was copied into a larger one: left to the collector, all the
// buffers before would still be there.
func (s *splitter) collect(text []byte) {
	if size := cap(s.buf); size >= hugeSize && len(s.buf)+len(text) > size {
		s.buf = append(make([]byte, 0, size+size/2), s.buf...)
		debug.FreeOSMemory()
	}
	s.buf = append(s.buf, text...)
}

// lead handles a line before the content of a document.
func (s *splitter) lead(line []byte) {
	if len(s.top) < topSize {
		s.top = append(s.top, line[:min(len(line), topSize)]...)
	}
	line = bytes.TrimPrefix(line, byteOrderMark)
	switch {
	case len(line) == 0: // a byte order mark and nothing else
	case isMarker(line, '-'):
		s.open(line)
	case isMarker(line, '.'), isBlank(line):
		// Helm says above each manifest which of its templates made it.
		if name, found := bytes.CutPrefix(line, []byte("# Source: ")); found {
			s.template = string(bytes.TrimSpace(name))
		}
		if !s.directive {
			s.reset()
			s.start++
		} else {
			s.buf = append(s.buf, '\n')
		}
	case bytes.HasPrefix(line, []byte("%YAML")):
		// The version changes nothing here, and the parser refuses 1.2.
		s.directive = true
		s.buf = append(s.buf, '#')
		s.buf = append(s.buf, line...)
	default:
		s.directive = s.directive || line[0] == '%'
		s.content = line[0] != '%'
		s.buf = append(s.buf, line...)
	}
}

// open handles a "---" line. Without content on it the document begins on the
// next line, so that JSON after it is seen as such.
func (s *splitter) open(line []byte) {
	s.template = ""
	if rest := line[3:]; !s.directive && (len(rest) == 0 || isBlank(rest)) {
		s.reset()
		s.start++
		return
	}
	if !s.directive {
		s.reset()
	}
	s.content = true
	s.buf = append(s.buf, line...)
}

func (s *splitter) reset() {
	if s.buf == nil && s.fresh != nil {
		s.buf = s.fresh()
	}
	s.buf, s.content, s.directive = s.buf[:0], false, false
	s.cut = false
	s.start = s.line + 1
}

// take hands the document out; the next one gets a buffer of its own.
func (s *splitter) take() chunk {
	c := chunk{data: s.buf, line: s.start, template: s.template, firstLine: firstline.Of(s.top)}
	s.buf, s.template, s.top = nil, "", s.top[:0]
	return c
}
