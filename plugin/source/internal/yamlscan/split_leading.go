package yamlscan

import (
	"bytes"
)

// addLeadingLine handles a line before the content of a document. Comments and blank lines are left out,
// while YAML directives such as %TAG are kept for the parser.
//
//	---                                    left out
//	# Source: chart/templates/pool.yaml    left out, but remembered as the template
//	apiVersion: v1                         content: the first line of s.buf
func (s *splitter) addLeadingLine(line []byte) {
	if len(s.preamble) < maxPreambleSize {
		s.preamble = append(s.preamble, line[:min(len(line), maxPreambleSize)]...)
	}
	line = bytes.TrimPrefix(line, byteOrderMark)
	switch {
	case len(line) == 0: // a byte order mark and nothing else
	case isMarker(line, '-'):
		s.addStartMarker(line)
	case isMarker(line, '.'), isBlank(line):
		// Helm says above each manifest which of its templates made it.
		if name, found := bytes.CutPrefix(line, []byte("# Source: ")); found {
			s.template = string(bytes.TrimSpace(name))
		}
		if !s.hasDirective {
			s.startAtNextLine()
		} else {
			s.buf = append(s.buf, '\n') // The directive above must stay, so keep the line numbers.
		}
	case bytes.HasPrefix(line, []byte("%YAML")):
		// The version changes nothing here, and the parser refuses 1.2.
		s.hasDirective = true
		s.buf = append(s.buf, '#')
		s.buf = append(s.buf, line...)
	default:
		s.hasDirective = s.hasDirective || line[0] == '%'
		s.hasContent = line[0] != '%'
		s.buf = append(s.buf, line...)
	}
}

// addStartMarker handles a "---" line. If it has no content, the document begins on the next line, so
// that JSON after it is recognized.
func (s *splitter) addStartMarker(line []byte) {
	s.template = ""
	if rest := line[3:]; !s.hasDirective && (len(rest) == 0 || isBlank(rest)) {
		s.startAtNextLine()
		return
	}
	if !s.hasDirective {
		s.reset()
	}
	s.hasContent = true
	s.buf = append(s.buf, line...)
}

// startAtNextLine leaves the current line out of the document.
func (s *splitter) startAtNextLine() {
	s.reset()
	s.startLine++
}
