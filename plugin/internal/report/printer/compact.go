package printer

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// compact returns the JSON tree of a document, with entries that differ only in their object merged.
// The findings and notes of items move to the top level.
func compact(doc document.Document) (any, error) {
	tree, err := toJSONMap(doc)
	if err != nil {
		return nil, err
	}
	items, _ := tree["items"].([]any)
	for _, item := range items {
		if fields, ok := item.(map[string]any); ok {
			delete(fields, "findings")
			delete(fields, "notEvaluated")
		}
	}
	tree["findings"] = lists.NonNil(document.Entries(doc.Findings(), display.Style{}))
	tree["notEvaluated"] = lists.NonNil(document.Notes(doc.NotEvaluated(), display.Style{Complete: true}))
	return tree, nil
}
