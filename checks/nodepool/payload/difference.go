package payload

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Class says where a change of the ignition payload comes from.
type Class string

// A Management change comes with the operator. An Endpoint change moves the API server's address, and a
// Spec change is made by a user; both are meant to roll nodes.
const (
	Management Class = "management"
	Endpoint   Class = "endpoint"
	Spec       Class = "spec"
	Unknown    Class = "unknown"
)

// Change is the difference of one document between two payloads.
type Change struct {
	// Document is Kind/name.
	Document string `json:"document"`
	// Change is added, removed or changed.
	Change string `json:"change"`
	Class  Class  `json:"class"`
	// Files lists the files inside the API server proxy's document.
	Files []FileChange `json:"files,omitempty"`
	// Note says more in words, without content.
	Note string `json:"note,omitempty"`
}

// Difference returns the documents that differ between two payloads. It reveals only their names, and
// the images of the operator's own containers.
func Difference(from, to *Payload) []Change {
	before := groupByKey(splitDocuments(from.text))
	after := groupByKey(splitDocuments(to.text))
	var out []Change
	for _, k := range lists.SortedKeyUnion(before, after) {
		out = append(out, compareDocuments(k, before[k], after[k])...)
	}

	slices.SortStableFunc(out, func(a, b Change) int {
		return cmp.Or(cmp.Compare(a.Document, b.Document), cmp.Compare(a.Change, b.Change))
	})
	return out
}

func groupByKey(docs []document) map[string][]document {
	out := map[string][]document{}
	for _, d := range docs {
		out[d.key] = append(out[d.key], d)
	}
	return out
}

// compareDocuments compares the documents with one Kind/name. There can be several, because two
// ConfigMaps may have documents of the same name, so identical ones are removed first.
func compareDocuments(key string, before, after []document) []Change {
	before, after = subtractDocuments(before, after), subtractDocuments(after, before)
	var out []Change
	for i := range max(len(before), len(after)) {
		switch {
		case i >= len(before):
			out = append(out, Change{Document: key, Change: "added", Class: classOfAddedOrRemoved(key)})
		case i >= len(after):
			out = append(out, Change{Document: key, Change: "removed", Class: classOfAddedOrRemoved(key)})
		default:
			out = append(out, classifyChange(key, before[i], after[i]))
		}
	}
	return out
}

// subtractDocuments returns the documents of list whose text is not in other.
func subtractDocuments(list, other []document) []document {
	rest := slices.Clone(other)
	var out []document
	for _, d := range list {
		i := slices.IndexFunc(rest, func(o document) bool { return o.text == d.text })
		if i < 0 {
			out = append(out, d)
		} else {
			rest = slices.Delete(rest, i, i+1)
		}
	}
	return out
}

// classOfAddedOrRemoved classifies a document that only one payload has. The class is Unknown for a
// document without a name (key "#N"), and for that of the API server proxy, whose presence depends on
// the control plane's release.
func classOfAddedOrRemoved(key string) Class {
	if key == apiProxyDocumentKey || key[0] == '#' {
		return Unknown
	}
	return Spec
}

func classifyChange(key string, before, after document) Change {
	c := Change{Document: key, Change: "changed", Class: Spec}
	switch {
	case key[0] == '#':
		c.Class = Unknown
	case key == apiProxyDocumentKey:
		c.Files, c.Class = compareProxyDocuments(before.value, after.value)
	case sameContent(before.value, after.value):
		c.Class = Unknown
		c.Note = "same content, serialized differently by another operator build"
	}
	return c
}
