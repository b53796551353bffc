package source

import (
	"context"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/yamlscan"
)

// Document is one parsed document, with or without apiVersion and kind. Its tree has the positions of
// the file, a bounded depth, and no aliases, merge keys or comments. It must not be changed.
type Document struct {
	model.Value
	// File is the name that the user gave.
	File string
	// FirstLine is a meaningful comment above the content, such as #cloud-config.
	FirstLine string
}

// Documents reads every document that the options name, without unpacking lists. It ignores Kinds,
// Namespace and Tolerant. Unless Inputs is set, kubectl's warnings are read as ordinary text.
func Documents(ctx context.Context, o Options) ([]Document, error) {
	o.Tolerant = false
	var out []Document
	m := &yamlscan.Merger{Document: func(file string, _ int, d yamlscan.Document) error {
		out = append(out, Document{Value: d.Value, File: file, FirstLine: d.FirstLine})
		return nil
	}}
	if _, err := read(ctx, o, m, asDocuments); err != nil {
		return nil, err
	}
	return out, nil
}

// ParseDocuments parses a text in memory, such as one embedded in another document. The name appears in
// positions and in errors, which are of type *Error.
func ParseDocuments(name string, text []byte) ([]Document, error) {
	trees, err := yamlscan.Parse(name, text)
	if err != nil {
		return nil, err
	}
	out := make([]Document, len(trees))
	for i, t := range trees {
		out[i] = Document{Value: t.Value, File: name, FirstLine: t.FirstLine}
	}
	return out, nil
}
