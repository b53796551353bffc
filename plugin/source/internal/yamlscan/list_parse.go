package yamlscan

import (
	"bytes"
	"errors"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/docsize"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// parseItems parses items that were cut from c, each on its own.
func (p parser) parseItems(items []lineRange, c chunk, file string) (out []model.Value, err error) {
	for _, t := range items {
		v, err := p.parseItem(t, chunk{data: t.data, line: c.line + t.line, rendered: c.rendered}, file)
		if err != nil {
			return nil, err
		}
		out = append(out, v)
	}
	return out, nil
}

// parseItem tries the fast scanner on the text after the dash. Otherwise the full parser reads the text
// with its dash, as a list of one item.
func (p parser) parseItem(t lineRange, c chunk, file string) (v model.Value, err error) {
	if err := checkUTF8(c, file); err != nil {
		return v, err
	}
	if err := docsize.Check(c.data); err != nil {
		return v, sizeError(err, c, file)
	}
	if column := t.keyColumn(bytes.IndexByte(t.data, '-')); column > 0 {
		if doc, ok := p.parsePlainYAML(c, column); ok {
			return doc.Value, nil
		}
	}
	docs, err := p.parseYAML(c, file)
	if err != nil {
		return v, err
	}
	if len(docs) != 1 || len(docs[0].Items()) != 1 {
		return v, &input.Error{Position: model.Position{File: file, Line: c.line}, Problem: "invalid list item", Err: errors.ErrUnsupported}
	}
	return docs[0].Items()[0].Alone(), nil
}
