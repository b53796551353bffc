package yamlscan

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
)

// holds reports a part of a named file to the record of coverage.
func (f *File) holds(content coverage.Content) {
	if f.Input != nil {
		f.Input.Content = max(f.Input.Content, content)
	}
}

// noteContent reports the documents of a text, including those that were left out.
func (f *File) noteContent(text *outcome) {
	if f.Input == nil || f.Input.Content == coverage.Objects {
		return
	}

	if text.documents > len(text.docs) {
		f.holds(coverage.Objects)
	}
	for _, d := range text.docs {
		f.holds(contentOf(d))
	}
}

func contentOf(d Document) coverage.Content {
	if d.Cut || d.droppedItems {
		return coverage.Objects
	}

	items := d.Items()
	if d.IsMap() {
		items = d.Find("items").Items()
	}
	switch {
	case len(items) > 0 && isObject(items[0]):
		return coverage.Objects
	case len(items) == 0 && d.Find("kind").Text() == "List":
		return coverage.EmptyList
	case isObject(d.Value):
		return coverage.Objects
	case len(items) > 0:
		return coverage.Foreign
	}

	for range d.Fields() {
		return coverage.Foreign
	}
	return coverage.Blank
}

// isObject is false for a Status, with which the API server answers a request that fails.
func isObject(v model.Value) bool {
	kind := v.Find("kind").Text()
	if kind == "" || kind == "Status" {
		return false
	}
	return v.Find("apiVersion").Text() != ""
}
