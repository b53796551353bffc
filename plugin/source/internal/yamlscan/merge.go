package yamlscan

import (
	"cmp"
	"errors"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// Merger receives the results of a Stream's parallel parsers in input order, and passes on the
// documents.
type Merger struct {
	// Document is called for each document.
	Document func(file string, index int, d Document) error
	// Problem is called with the first error of a Tolerated file, which is one that may be skipped.
	Problem func(*input.Error)

	// IgnoredError is the first parse error in a text that mentions no wanted kind.
	IgnoredError error
	Stats        model.ReadStats

	parser    parser
	documents int
}

// add merges the result of one task. An error ends the run.
func (m *Merger) add(task *task) (err error) {
	f := task.file
	f.documents += task.dropped
	m.Stats.Documents += task.dropped
	if task.dropped > 0 {
		f.recordContent(coverage.Objects)
	}
	switch task.kind {
	case noText:
	case readFailure:
		err = m.handleError(f, task.readErr)
	case wholeDocument:
		err = m.addDocuments(task)
	case listItems:
		list := task.splitList
		list.items = append(list.items, task.items...)
		list.err = cmp.Or(list.err, task.err)
	case listFrame:
		err = m.finishList(task)
	}
	if err != nil || !task.endOfFile {
		return err
	}
	return m.endFile(f)
}

func (m *Merger) endFile(f *File) error {
	switch {
	case f.Name == input.Stdin && f.documents == 0 && !f.hasError:
		return m.handleError(f, errors.New("no data: did the command before the pipe fail?"))
	case f.hasError:
		m.Stats.SkippedFiles++
	default:
		m.Stats.Files++
	}
	return nil
}

// addDocuments passes on the documents of one text.
func (m *Merger) addDocuments(task *task) error {
	task.file.recordDocuments(&task.result)
	for _, d := range task.docs {
		if err := m.Document(task.file.Name, task.file.documents+d.index, d); err != nil {
			if err := m.handleError(task.file, err); err != nil {
				return err
			}
		}
	}
	m.Stats.Documents += task.documents - len(task.docs)
	if task.isErrIgnorable {
		m.IgnoredError = cmp.Or(m.IgnoredError, input.FileError(task.file.Name, task.err))
		task.file.hasError = true
		task.err = nil
	}
	return m.countDocuments(task.file, task.documents, task.err)
}

// countDocuments checks the limit on documents, and handles the text's error, if any.
func (m *Merger) countDocuments(f *File, documents int, err error) error {
	f.documents += documents
	m.documents += documents
	if err == nil && m.documents > m.parser.limits.Documents {
		return input.FileError(f.Name, input.TooMany(m.parser.limits.Documents, "documents"))
	}
	if err != nil {
		return m.handleError(f, err)
	}
	return nil
}

// finishList joins the collected items of a List with the text around them, and passes on the document.
// If a part failed to parse, the List may have been cut in the wrong place, so it is parsed as a whole.
func (m *Merger) finishList(task *task) error {
	list := task.splitList
	switch err := cmp.Or(list.err, task.err); {
	case err == nil && len(task.docs) == 1:
		task.docs[0].SplitItems, task.docs[0].HasSplitItems = list.items, true
	case list.whole.data != nil:
		task.docs, task.documents, task.err = m.parser.parse(list.whole, task.file.Name)
	default:
		return m.handleError(task.file, longListError(err, m.parser.limits.ParseBytes))
	}
	return m.addDocuments(task)
}

// handleError returns err if it must end the run. For a Tolerated file it reports only the first error.
// For an archive it stores the error, which does not matter if the archive is rendered later.
func (m *Merger) handleError(f *File, err error) error {
	err = input.FileError(f.Name, err)
	if f.Archive != nil && !f.Tolerated && !errors.Is(err, tree.ErrLimit) {
		f.Archive.Fault = cmp.Or(f.Archive.Fault, err)
		f.hasError = true
		return nil
	}
	var e *input.Error
	if !f.Tolerated || !errors.As(err, &e) {
		return err
	}
	if !f.hasError {
		f.hasError = true
		m.Problem(e)
	}
	return nil
}
