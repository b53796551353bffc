package workload

import (
	"errors"
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

const (
	// maxBufferedBytes limits the text in memory: an object, or a list that cannot be read item by item.
	maxBufferedBytes = 32 << 20
	tooLarge         = "an object of more than 32 MiB"
	dumpRemedy       = "write the dump with `" + workloadcluster.DumpCommand + "`"
)

var (
	errNoObject         = errors.New("this is not a Kubernetes object")
	errFoundFirstObject = errors.New("the dump has an object")
)

// dumpReader reads a dump, which is the saved output of `kubectl get` for a workload cluster. A list of all
// Pods is too large to hold in memory, so the JSON and YAML splitters hand it over in parts:
//
//	apiVersion: v1
//	items:
//	- metadata: {name: a}    1. addItem
//	- metadata: {name: b}    2. addItem
//	kind: PodList            3. addDocument, with what is left around the items
type dumpReader struct {
	path    string
	builder *workloadcluster.Builder
	// itemsWithoutKind wait for the end of their list, whose kind tells theirs.
	itemsWithoutKind []model.Value
	// jsonBuffer is reused to decode each object.
	jsonBuffer []byte
	// objectCount includes the kinds that are not needed.
	objectCount int
	// stopAtFirstObject ends the reading with errFoundFirstObject, to test only that the dump is not empty.
	stopAtFirstObject bool
}

func newDumpReader(path string) *dumpReader {
	return &dumpReader{path: path, builder: workloadcluster.NewBuilder()}
}

func (d *dumpReader) errorAt(line int, problem string) error {
	return fmt.Errorf("%s:%d: %s: %s", d.path, line, problem, dumpRemedy)
}

// parse parses a text that begins at a line of the file.
func (d *dumpReader) parse(text []byte, line int) ([]source.Document, error) {
	documents, err := source.ParseDocuments(d.path, text)
	if failed, ok := errors.AsType[*source.Error](err); ok {
		return nil, d.errorAt(line+max(failed.Line, 1)-1, failed.Problem)
	}
	return documents, err
}

// addDocuments adds the objects and lists of a text. Its lists may be empty because their items were
// added before.
func (d *dumpReader) addDocuments(text []byte, line int) error {
	documents, err := d.parse(text, line)
	if err != nil {
		return err
	}
	for _, document := range documents {
		if err := d.addDocument(document.Value); err != nil {
			return d.errorAt(line+document.Line()-1, err.Error())
		}
	}
	return nil
}

func (d *dumpReader) addDocument(document model.Value) error {
	if document.IsList() { // This is a bare array, whose items must have their own kind.
		return d.addList(document, "", "")
	}

	group := model.GroupOf(document.Find("apiVersion").Text())
	kind := document.Find("kind").Text()
	itemKind, isList := strings.CutSuffix(kind, "List")
	items := document.Find("items")

	// Reject an incomplete list, which would look like a cluster without PodDisruptionBudgets.
	switch {
	case items.Present() && !isList:
		return errors.New("the file is cut off: the list has items, but lacks the field kind that follows them")
	case kind == "":
		return errNoObject
	case repeatsKey(document):
		return errors.New("a key appears twice, which happens when dumps are joined without ---")
	case !isList:
		return d.addObject(document, group, kind)
	case document.Find("metadata", "continue").Text() != "":
		return errors.New("this is only one page of a list")
	case items.Exists() && !items.IsList():
		return errors.New("the items of a list must be a list")
	}
	return d.addList(items, group, itemKind)
}

// repeatsKey reports whether a key is repeated, except for kubectl's warnings, which parse as keys.
func repeatsKey(document model.Value) bool {
	for _, repeat := range document.Repeats() {
		if repeat.Key != "Warning" {
			return true
		}
	}
	return false
}

func (d *dumpReader) addList(items model.Value, group, itemKind string) error {
	for _, item := range items.Items() {
		if err := d.addItem(item); err != nil {
			return err
		}
	}
	return d.endList(group, itemKind)
}

func (d *dumpReader) addItem(item model.Value) error {
	kind := item.Find("kind").Text()
	if strings.HasSuffix(kind, "List") && item.Find("items").Present() {
		return d.addDocument(item) // as from jq --slurp
	}
	if kind == "" {
		d.itemsWithoutKind = append(d.itemsWithoutKind, item)
		return nil
	}
	return d.addObject(item, model.GroupOf(item.Find("apiVersion").Text()), kind)
}

func (d *dumpReader) endList(group, itemKind string) error {
	if itemKind == "" && len(d.itemsWithoutKind) > 0 {
		return errors.New("an item of the list has no kind")
	}
	if res, wanted := resourceOf(group, itemKind); wanted {
		d.builder.MarkRead(res.kind) // Even an empty list shows that the dump covers this kind.
	}

	for _, item := range d.itemsWithoutKind {
		if err := d.addObject(item, group, itemKind); err != nil {
			return err
		}
	}
	d.itemsWithoutKind = nil
	return nil
}
