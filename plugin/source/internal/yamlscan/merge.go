package yamlscan

import (
	"cmp"
	"errors"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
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
	// Stats counts the files, and the documents that were dropped as unwanted. The receiver of Document
	// counts the others.
	Stats model.ReadStats

	parser parser
	// documentsTowardsLimit counts over all files, whereas File.documents numbers those of one file.
	documentsTowardsLimit int
}

// add merges the result of one task. Most tasks are a whole document, but a List may arrive as batches
// of listItems and then a listFrame, which is the text around them. An error ends the run.
func (m *Merger) add(task *task) (err error) {
	f := task.file
	m.countDropped(f, task.dropped)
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

// countDropped counts objects of unwanted kinds that the reader skipped before a task, so that later
// documents keep their index in the file.
func (m *Merger) countDropped(f *File, dropped int) {
	f.documents += dropped
	m.Stats.Documents += dropped
	if dropped > 0 {
		f.recordContent(coverage.Objects)
	}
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
	droppedByParser := task.documents - len(task.docs)
	m.Stats.Documents += droppedByParser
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
	m.documentsTowardsLimit += documents
	if err == nil && m.documentsTowardsLimit > m.parser.limits.Documents {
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
	default: // The List was too long to keep its text.
		return m.handleError(task.file, longListError(err, m.parser.limits.ParseBytes))
	}
	return m.addDocuments(task)
}

// handleError returns err if it must end the run, and otherwise records it.
func (m *Merger) handleError(f *File, err error) error {
	err = input.FileError(f.Name, err)
	problem, hasPosition := errors.AsType[*input.Error](err)
	switch {
	case f.Tolerated && hasPosition:
		if !f.hasError {
			f.hasError = true
			m.Problem(problem)
		}
		return nil
	case !f.Tolerated && f.Archive != nil && !errors.Is(err, tree.ErrLimit):
		// The archive may turn out to be a chart, whose templates need not parse. The caller decides
		// once it has seen all members.
		f.Archive.Fault = cmp.Or(f.Archive.Fault, err)
		f.hasError = true
		return nil
	}
	return err
}
