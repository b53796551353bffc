package render

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/docsize"
)

// ParseRender parses a YAML or JSON stream and skips empty documents. A duplicate key is an error,
// because parsers disagree about it. Errors give the position and never quote the text.
func ParseRender(file string, data []byte) (Render, error) {
	return parseRender(file, data, func(*yaml.Node) {})
}

// ParseChartRender is ParseRender for the output of a chart. As in Helm, the last of
// duplicate keys wins; published charts often repeat a label.
func ParseChartRender(file string, data []byte) (Render, error) {
	return parseRender(file, data, dropOverriddenKeys)
}

func dropOverriddenKeys(node *yaml.Node) {
	for _, child := range node.Content {
		dropOverriddenKeys(child)
	}
	if node.Kind != yaml.MappingNode {
		return
	}

	last := map[string]*yaml.Node{}
	for field := range slices.Chunk(node.Content, 2) {
		last[field[0].Value] = field[0]
	}

	var kept []*yaml.Node
	for field := range slices.Chunk(node.Content, 2) {
		if key := field[0]; last[key.Value] == key || key.ShortTag() != "!!str" {
			kept = append(kept, field...)
		}
	}
	node.Content = kept
}

func parseRender(file string, data []byte, prepare func(*yaml.Node)) (Render, error) {
	if tooLarge, ok := errors.AsType[*docsize.TooLargeError](docsize.Check(data)); ok {
		return nil, fmt.Errorf("%s:%d: %w", file, tooLarge.Line, tooLarge)
	}

	dec := yaml.NewDecoder(bytes.NewReader(data))
	lines := slices.Collect(bytes.Lines(data))
	var out Render
	for {
		var doc yaml.Node
		err := dec.Decode(&doc)
		if errors.Is(err, io.EOF) {
			return out, nil
		}
		if err != nil {
			return nil, parseError(file, err)
		}
		if len(doc.Content) == 0 || doc.Content[0].ShortTag() == "!!null" {
			continue
		}

		prepare(&doc)
		t, err := (&tree.Preparer{Bounds: tree.DefaultBounds}).Tree(doc.Content[0])
		if err != nil {
			return nil, fmt.Errorf("%s:%w", file, err)
		}
		document, err := NewDocument(file, model.ValueOf(t))
		if err != nil {
			return nil, err
		}
		document.FirstLine = firstLineAbove(lines, doc.Content[0].Line, len(out) == 0)
		out = append(out, document)
	}
}

// NewDocument returns a Document, or an error if root has a duplicate key.
func NewDocument(file string, root model.Value) (Document, error) {
	for _, duplicate := range model.RepeatedKeys(root, model.Origin{File: file}) {
		return Document{}, fmt.Errorf("%s:%d:%d: duplicate key %s, first on line %d: keep one of them",
			file, duplicate.Second.Line, duplicate.Second.Column, duplicate.Path, duplicate.First.Line)
	}
	return Document{Root: root, Position: model.Position{File: file, Line: root.Line(), Column: root.Column()}}, nil
}

func parseError(file string, err error) error {
	if m := yamlLine.FindStringSubmatch(err.Error()); m != nil {
		return fmt.Errorf("%s:%s: not valid YAML", file, m[1])
	}
	return fmt.Errorf("%s: not valid YAML", file)
}
