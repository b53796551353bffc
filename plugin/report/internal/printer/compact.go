package printer

import (
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
)

// compact is a document in which findings and missing evidence that differ in their
// object only are told once, with their places; those of items stand with the others.
func compact(doc document.Document) (any, error) {
	tree, err := treeOf(doc)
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
	tree["findings"] = document.NonNil(document.Entries(doc.Findings(), display.Style{}))
	tree["notEvaluated"] = document.NonNil(document.Notes(doc.NotEvaluated(), display.Style{Complete: true}))
	return tree, nil
}
