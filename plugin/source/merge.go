package source

import (
	"cmp"
	"errors"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
)

// merger takes what the line yields, in the order of the input, and hands the
// documents on.
type merger struct {
	parser parser
	// document takes one document after the other.
	document func(file string, index int, d document) error
	// problem takes what is wrong with a tolerated file.
	problem func(*Error)
	// beside is the first error about a text that mentions nothing wanted.
	beside error
	// unrendered and sources are those of the reader.
	unrendered bool
	sources    []*pipeline.Source

	documents int
	stats     checks.ReadStats
}

// take returns an error when the run has to end.
func (m *merger) take(j *part) (err error) {
	f := j.file
	f.documents += j.dropped
	m.stats.Documents += j.dropped
	switch {
	case j.unread != nil:
		err = m.failed(f, j.unread)
	case j.group != nil:
		err = m.part(j)
	case j.chunk.line > 0:
		err = m.text(j)
	}
	if err != nil || !j.end {
		return err
	}
	return m.end(f)
}

// end takes the end of a file.
func (m *merger) end(f *file) error {
	switch {
	case f.name == stdin && f.documents == 0 && !f.broken:
		return m.failed(f, errors.New("no data: did the command before the pipe fail?"))
	case f.broken:
		m.stats.SkippedFiles++
	default:
		m.stats.Files++
	}
	return nil
}

// text takes the outcome of one text.
func (m *merger) text(j *part) error {
	for _, d := range j.docs {
		if err := m.document(j.file.name, j.file.documents+d.index, d); err != nil {
			if err := m.failed(j.file, err); err != nil {
				return err
			}
		}
	}
	m.stats.Documents += j.documents - len(j.docs)
	if j.beside {
		m.beside = cmp.Or(m.beside, fileError(j.file.name, j.err))
		j.file.broken, j.err = true, nil
	}
	return m.count(j.file, j.documents, j.err)
}

// count adds documents, and ends the file or the run on an error.
func (m *merger) count(f *file, documents int, err error) error {
	f.documents += documents
	m.documents += documents
	if err == nil && m.documents > m.parser.limits.Documents {
		return fileError(f.name, tooMany(m.parser.limits.Documents, "documents"))
	}
	if err != nil {
		return m.failed(f, err)
	}
	return nil
}

// part takes some items of a list, or at its end what stands around them.
func (m *merger) part(j *part) error {
	g := j.group
	if !j.frame {
		g.items = append(g.items, j.outcome.items...)
		g.err = cmp.Or(g.err, j.err)
		return nil
	}
	switch err := cmp.Or(g.err, j.err); {
	case err == nil && len(j.docs) == 1:
		j.docs[0].items, j.docs[0].cut = g.items, true
	case g.whole.data != nil:
		j.docs, j.documents, j.err = m.parser.parse(g.whole, j.file.name)
	default:
		return m.failed(j.file, inLongList(err, m.parser.limits.ParseBytes))
	}
	return m.text(j)
}

// failed records the first problem of a tolerated file; one of any other file
// ends the run, unless its archive may yet be rendered.
func (m *merger) failed(f *file, err error) error {
	err = fileError(f.name, err)
	if f.archive != nil && !f.tolerated && !errors.Is(err, ErrLimit) {
		f.archive.Fault, f.broken = cmp.Or(f.archive.Fault, err), true
		return nil
	}
	var e *Error
	if !f.tolerated || !errors.As(err, &e) {
		return err
	}
	if !f.broken {
		f.broken = true
		m.problem(e)
	}
	return nil
}
