package source

import (
	"context"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/yamlscan"
)

// Document is one prepared document, with or without apiVersion and kind: its
// tree has no aliases, merge keys or comments, a bounded depth and the
// positions of the file. It must not be changed.
type Document struct {
	model.Value
	// File as the user named it; Index counts its documents that have content,
	// from 0.
	File  string
	Index int
	// FirstLine is what stands above the content and is no mere comment, such as #cloud-config.
	FirstLine string
}

// Documents reads every document of what the options name, lists as they are.
// Kinds, Namespace and Tolerant mean nothing here. Without Inputs, kubectl's warnings are text like any other.
func Documents(ctx context.Context, o Options) ([]Document, error) {
	o.Tolerant = false
	var out []Document
	m := &yamlscan.Merger{Document: func(file string, index int, d yamlscan.Document) error {
		out = append(out, publicDocument(d, file, index))
		return nil
	}}
	if _, err := read(ctx, o, m, false); err != nil {
		return nil, err
	}
	return out, nil
}

// ParseDocuments reads the documents of a text in memory, for example one that
// was embedded in another. The name stands in positions and errors, which are
// of type *Error.
func ParseDocuments(name string, text []byte, limits Limits) ([]Document, error) {
	trees, err := yamlscan.Parse(name, text, limits)
	if err != nil {
		return nil, err
	}
	out := make([]Document, len(trees))
	for i, t := range trees {
		out[i] = publicDocument(t, name, i)
	}
	return out, nil
}

func publicDocument(d yamlscan.Document, file string, index int) Document {
	return Document{Value: d.Value, File: file, Index: index, FirstLine: d.FirstLine}
}
