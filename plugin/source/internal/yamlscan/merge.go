package yamlscan

import (
	"cmp"
	"errors"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// Merger takes what a stream yields, in the order of the input, and hands the
// documents on.
type Merger struct {
	// Document takes one document after the other.
	Document func(file string, index int, d Document) error
	// Problem takes what is wrong with a tolerated file.
	Problem func(*input.Error)

	// Beside is the first error about a text that mentions nothing wanted.
	Beside error
	Stats  model.ReadStats

	parser    parser
	documents int
}

// take returns an error when the run has to end.
func (m *Merger) take(j *part) (err error) {
	f := j.file
	f.documents += j.dropped
	m.Stats.Documents += j.dropped
	if j.dropped > 0 {
		f.holds(coverage.Objects)
	}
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
func (m *Merger) end(f *File) error {
	switch {
	case f.Name == input.Stdin && f.documents == 0 && !f.broken:
		return m.failed(f, errors.New("no data: did the command before the pipe fail?"))
	case f.broken:
		m.Stats.SkippedFiles++
	default:
		m.Stats.Files++
	}
	return nil
}

// text takes the outcome of one text.
func (m *Merger) text(j *part) error {
	j.file.noteContent(&j.outcome)
	for _, d := range j.docs {
		if err := m.Document(j.file.Name, j.file.documents+d.index, d); err != nil {
			if err := m.failed(j.file, err); err != nil {
				return err
			}
		}
	}
	m.Stats.Documents += j.documents - len(j.docs)
	if j.beside {
		m.Beside = cmp.Or(m.Beside, input.FileError(j.file.Name, j.err))
		j.file.broken, j.err = true, nil
	}
	return m.count(j.file, j.documents, j.err)
}

// count adds documents, and ends the file or the run on an error.
func (m *Merger) count(f *File, documents int, err error) error {
	f.documents += documents
	m.documents += documents
	if err == nil && m.documents > m.parser.limits.Documents {
		return input.FileError(f.Name, input.TooMany(m.parser.limits.Documents, "documents"))
	}
	if err != nil {
		return m.failed(f, err)
	}
	return nil
}

// part takes some items of a list, or at its end what stands around them.
func (m *Merger) part(j *part) error {
	g := j.group
	if !j.frame {
		g.items = append(g.items, j.outcome.items...)
		g.err = cmp.Or(g.err, j.err)
		return nil
	}
	switch err := cmp.Or(g.err, j.err); {
	case err == nil && len(j.docs) == 1:
		j.docs[0].CutItems, j.docs[0].Cut = g.items, true
	case g.whole.data != nil:
		j.docs, j.documents, j.err = m.parser.parse(g.whole, j.file.Name)
	default:
		return m.failed(j.file, inLongList(err, m.parser.limits.ParseBytes))
	}
	return m.text(j)
}

// failed records the first problem of a tolerated file; one of any other file
// ends the run, unless its archive may yet be rendered.
func (m *Merger) failed(f *File, err error) error {
	err = input.FileError(f.Name, err)
	if f.Archive != nil && !f.Tolerated && !errors.Is(err, tree.ErrLimit) {
		f.Archive.Fault, f.broken = cmp.Or(f.Archive.Fault, err), true
		return nil
	}
	var e *input.Error
	if !f.Tolerated || !errors.As(err, &e) {
		return err
	}
	if !f.broken {
		f.broken = true
		m.Problem(e)
	}
	return nil
}
