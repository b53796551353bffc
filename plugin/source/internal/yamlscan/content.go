package yamlscan

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
)

// recordContent records what a file of the command line holds. A failed `kubectl get > pools.yaml` leaves
// a file without objects, which must not be taken for a cluster without pools.
//
// Of several documents, the greatest content wins: Blank < Foreign < EmptyList < Objects. Files that the
// user did not name have no Input, and are not recorded.
func (f *File) recordContent(content coverage.Content) {
	if f.Input != nil {
		f.Input.Content = max(f.Input.Content, content)
	}
}

// recordDocuments calls recordContent for each document of a parser's result.
func (f *File) recordDocuments(result *result) {
	if f.Input == nil || f.Input.Content == coverage.Objects {
		return
	}

	// Only objects of unwanted kinds are counted without being parsed.
	if unparsed := result.documents - len(result.docs); unparsed > 0 {
		f.recordContent(coverage.Objects)
	}
	for _, d := range result.docs {
		f.recordContent(contentOf(d))
	}
}

// contentOf classifies a document: Kubernetes objects, an empty list, other (foreign) data, or blank.
func contentOf(d Document) coverage.Content {
	if d.HasSplitItems || d.droppedItems {
		return coverage.Objects // The document is a List whose items the scanner has taken out.
	}

	// A list is a bare array, or a map with the field items.
	items := d.Items()
	if d.IsMap() {
		items = d.Find("items").Items()
	}
	switch {
	case len(items) > 0 && isObject(items[0]):
		return coverage.Objects
	case len(items) == 0 && (d.IsList() || d.Find("kind").Text() == "List"):
		return coverage.EmptyList
	case isObject(d.Value):
		return coverage.Objects
	case len(items) > 0, hasFields(d.Value):
		return coverage.Foreign
	}
	return coverage.Blank
}

func hasFields(v model.Value) bool {
	for range v.Fields() {
		return true
	}
	return false
}

// isObject is false for a Status, with which the API server answers a request that fails.
func isObject(v model.Value) bool {
	kind := v.Find("kind").Text()
	if kind == "" || kind == "Status" {
		return false
	}
	return v.Find("apiVersion").Text() != ""
}
