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
	// maxPiece bounds the text that is held at once: an object, or a list that cannot be read item by item.
	maxPiece   = 32 << 20
	tooLarge   = "an object of more than 32 MiB"
	dumpRemedy = "write the dump with `" + workloadcluster.DumpCommand + "`"
)

var (
	errNoObject = errors.New("this is no Kubernetes object")
	errProbed   = errors.New("the dump has an object")
)

// dump reads a file one object at a time. source.Load would hold a whole list, which for Pods
// is many times what a forecast needs.
type dump struct {
	path    string
	builder *workloadcluster.Builder
	// untyped are the items of the current list that leave their kind to it, as the API's do.
	untyped []model.Value
	scratch []byte
	// objects counts those of any kind.
	objects int
	// probing ends the reading at the first object, with errProbed.
	probing bool
}

func newDump(path string) *dump { return &dump{path: path, builder: workloadcluster.NewBuilder()} }

func (d *dump) fault(line int, problem string) error {
	return fmt.Errorf("%s:%d: %s: %s", d.path, line, problem, dumpRemedy)
}

// parse parses a piece that begins at a line of the file.
func (d *dump) parse(text []byte, line int) ([]source.Document, error) {
	documents, err := source.ParseDocuments(d.path, text, source.Limits{})
	if failed, ok := errors.AsType[*source.Error](err); ok {
		return nil, d.fault(line+max(failed.Line, 1)-1, failed.Problem)
	}
	return documents, err
}

// addDocuments takes a text of objects and lists, from which items may have been taken already.
func (d *dump) addDocuments(text []byte, line int) error {
	documents, err := d.parse(text, line)
	if err != nil {
		return err
	}
	for _, document := range documents {
		if err := d.addDocument(document.Value); err != nil {
			return d.fault(line+document.Line()-1, err.Error())
		}
	}
	return nil
}

func (d *dump) addDocument(document model.Value) error {
	if document.IsList() {
		return d.addList(document, "", "")
	}

	group := model.GroupOf(document.Find("apiVersion").Text())
	kind := document.Find("kind").Text()
	itemKind, isList := strings.CutSuffix(kind, "List")
	items := document.Find("items")

	// A part of a list would pass for a cluster without budgets.
	switch {
	case items.Present() && !isList:
		return errors.New("a list without its kind, which follows its items, so the file is cut off")
	case kind == "":
		return errNoObject
	case repeatsKey(document):
		return errors.New("a key stands twice, as when dumps are joined without ---")
	case !isList:
		return d.addObject(document, group, kind)
	case document.Find("metadata", "continue").Text() != "":
		return errors.New("this is only one page of a list")
	case items.Exists() && !items.IsList():
		return errors.New("the items of a list must be a list")
	}
	return d.addList(items, group, itemKind)
}

// repeatsKey overlooks kubectl's warnings, which parse as keys.
func repeatsKey(document model.Value) bool {
	for _, repeat := range document.Repeats() {
		if repeat.Key != "Warning" {
			return true
		}
	}
	return false
}

func (d *dump) addList(items model.Value, group, itemKind string) error {
	for _, item := range items.Items() {
		if err := d.addItem(item); err != nil {
			return err
		}
	}
	return d.endList(group, itemKind)
}

func (d *dump) addItem(item model.Value) error {
	kind := item.Find("kind").Text()
	if strings.HasSuffix(kind, "List") && item.Find("items").Present() {
		return d.addDocument(item) // as from jq --slurp
	}
	if kind == "" {
		d.untyped = append(d.untyped, item)
		return nil
	}
	return d.addObject(item, model.GroupOf(item.Find("apiVersion").Text()), kind)
}

func (d *dump) endList(group, itemKind string) error {
	if itemKind == "" && len(d.untyped) > 0 {
		return errors.New("an item of the list has no kind")
	}
	if res, wanted := resourceOf(group, itemKind); wanted {
		d.builder.MarkRead(res.kind)
	}

	for _, item := range d.untyped {
		if err := d.addObject(item, group, itemKind); err != nil {
			return err
		}
	}
	d.untyped = nil
	return nil
}
