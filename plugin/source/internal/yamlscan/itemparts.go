package yamlscan

import (
	"bytes"
	"errors"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/docsize"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// keep selects the items that have to be parsed.
func (l *textList) keep(drop input.DropFunc) []textItem {
	if drop == nil {
		return l.items
	}
	list := l.identity()
	var kept []textItem
	for _, item := range l.items {
		id := item.identity(l.indent)
		if !id.inherit(list).dropped(drop, item.data) || !item.closed() {
			kept = append(kept, item)
		}
	}
	return kept
}

// identity is what items without one of their own get; it is in doubt unless
// the document is a list for sure.
func (l *textList) identity() identity {
	var id identity
	for _, runs := range [][]textItem{l.head, l.tail} {
		for _, run := range runs {
			id.block(run.data)
		}
	}
	kind, typed := strings.CutSuffix(string(id.kind), "List")
	id.kind = []byte(kind)
	id.doubt = id.doubt || !typed
	return id
}

// inherit fills an identity that is absent, not merely unclear.
func (id identity) inherit(list identity) identity {
	if !id.doubt && id.kind == nil && id.apiVersion == nil {
		return list
	}
	return id
}

// identity of an item, from the lines at the column of its first key.
func (t textItem) identity(indent int) identity {
	column := t.column(indent)
	if column == 0 {
		return identity{doubt: true}
	}
	var id identity
	begin := true
	for line := range bytes.Lines(t.data) {
		at := indentation(line)
		switch {
		case begin, at == column:
			id.line(line[column:])
		case at >= 0 && at < column:
			id.doubt = true
		}
		if begin = false; id.doubt {
			break
		}
	}
	return id
}

// column is that of what stands behind the dash; 0 if nothing does.
func (t textItem) column(indent int) int {
	first := bytes.TrimLeft(t.data[indent+1:], " ")
	if len(first) == 0 || first[0] == '\n' || first[0] == '\r' || first[0] == '#' {
		return 0
	}
	return len(t.data) - len(first)
}

// closed reports whether no quoted text goes on after the end of a line: then
// the item ends where it seems to end. A quote in a comment or a text makes it
// say no.
func (t textItem) closed() bool { return tree.Closed(t.data) }

// frame is the list without its items.
func (l *textList) frame(c chunk) chunk {
	frame := chunk{line: c.line, rendered: c.rendered}
	n := 0
	for _, runs := range [][]textItem{l.head, l.tail} {
		for _, run := range runs {
			frame.jumps = append(frame.jumps, jump{line: n + 1, skipped: run.line - n})
			frame.data = append(frame.data, run.data...)
			if n += run.lines; !complete(run.data) {
				frame.data = append(frame.data, '\n')
			}
		}
	}
	return frame
}

// items parses items of a list, each by itself.
func (p parser) items(items []textItem, c chunk, file string) (out []model.Value, err error) {
	for _, t := range items {
		v, err := p.item(t, chunk{data: t.data, line: c.line + t.line, rendered: c.rendered}, file)
		if err != nil {
			return nil, err
		}
		out = append(out, v)
	}
	return out, nil
}

func (p parser) item(t textItem, c chunk, file string) (v model.Value, err error) {
	if err := validText(c, file); err != nil {
		return v, err
	}
	if err := docsize.Check(c.data); err != nil {
		return v, sizeError(err, c, file)
	}
	if column := t.column(bytes.IndexByte(t.data, '-')); column > 0 {
		if doc, ok := p.plain(c, column); ok {
			return doc.Value, nil
		}
	}
	docs, err := p.yaml(c, file)
	if err != nil {
		return v, err
	}
	if len(docs) != 1 || len(docs[0].Items()) != 1 {
		return v, &input.Error{Position: model.Position{File: file, Line: c.line}, Problem: "invalid list item", Err: errors.ErrUnsupported}
	}
	return docs[0].Items()[0].Alone(), nil
}
