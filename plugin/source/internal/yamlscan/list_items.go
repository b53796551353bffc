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

// wantedItems returns the items of a YAML List that have to be parsed. An item is skipped only if a
// scan of its text shows for certain that drop rejects its kind.
func (l *textList) wantedItems(drop input.DropFunc) []lineRange {
	if drop == nil {
		return l.items
	}
	list := l.itemTypeMeta()
	var kept []lineRange
	for _, item := range l.items {
		meta := item.typeMeta(l.indent)
		if !meta.orDefault(list).isUnwanted(drop, item.data) || !item.hasClosedQuotes() {
			kept = append(kept, item)
		}
	}
	return kept
}

// itemTypeMeta returns the default for the list's items, such as Pod for a PodList. It is uncertain
// unless the document is certainly a list.
func (l *textList) itemTypeMeta() typeMeta {
	var meta typeMeta
	for _, runs := range [][]lineRange{l.head, l.tail} {
		for _, run := range runs {
			meta.scanLines(run.data)
		}
	}
	kind, typed := strings.CutSuffix(string(meta.kind), "List")
	meta.kind = []byte(kind)
	meta.uncertain = meta.uncertain || !typed
	return meta
}

// orDefault returns the list's default if apiVersion and kind are certainly absent.
func (id typeMeta) orDefault(list typeMeta) typeMeta {
	if !id.uncertain && id.kind == nil && id.apiVersion == nil {
		return list
	}
	return id
}

// typeMeta scans the lines of an item that begin at the column of its first key.
func (t lineRange) typeMeta(indent int) typeMeta {
	column := t.keyColumn(indent)
	if column == 0 {
		return typeMeta{uncertain: true}
	}
	var meta typeMeta
	isFirstLine := true
	for line := range bytes.Lines(t.data) {
		at := indentation(line)
		switch {
		case isFirstLine, at == column:
			meta.scanKey(line[column:])
		case at >= 0 && at < column:
			meta.uncertain = true
		}
		isFirstLine = false
		if meta.uncertain {
			break
		}
	}
	return meta
}

// keyColumn returns the column of the text after the dash, or 0 if there is none.
func (t lineRange) keyColumn(indent int) int {
	first := bytes.TrimLeft(t.data[indent+1:], " ")
	if len(first) == 0 || first[0] == '\n' || first[0] == '\r' || first[0] == '#' {
		return 0
	}
	return len(t.data) - len(first)
}

// hasClosedQuotes reports whether no quoted string continues past a line end, so that the item really
// ends where it seems to. A stray quote in a comment also gives false.
func (t lineRange) hasClosedQuotes() bool { return tree.QuotesCloseOnTheirLines(t.data) }

// withoutItems returns the text of the list around its items, with jumps that keep the line numbers.
func (l *textList) withoutItems(c chunk) chunk {
	frame := chunk{line: c.line, rendered: c.rendered}
	n := 0
	for _, runs := range [][]lineRange{l.head, l.tail} {
		for _, run := range runs {
			frame.jumps = append(frame.jumps, jump{line: n + 1, skipped: run.line - n})
			frame.data = append(frame.data, run.data...)
			n += run.lineCount
			if !endsWithNewline(run.data) {
				frame.data = append(frame.data, '\n')
			}
		}
	}
	return frame
}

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
