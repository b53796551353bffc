package yamlscan

import (
	"bytes"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// wantedItems returns the items of a List from `kubectl get -o yaml` that have to be parsed. So far, the
// List was only cut into ranges of lines: its head up to "items:", each item, and the tail after them.
// An item is skipped only if its text shows for certain that drop rejects its kind.
func (l *textList) wantedItems(drop input.DropFunc) []lineRange {
	if drop == nil {
		return l.items
	}
	listDefault := l.itemTypeMeta()
	var kept []lineRange
	for _, item := range l.items {
		meta := item.typeMeta(l.dashColumn).orDefault(listDefault)
		if !canSkipItem(item, meta, drop) {
			kept = append(kept, item)
		}
	}
	return kept
}

// canSkipItem reports whether an item is certainly of an unwanted kind, and really ends where it seems to.
// That is in doubt if a quoted string continues past a line end. Here, "- kind: x" begins no item:
//
//	    text2: "
//	- kind: x
//	  "
func canSkipItem(item lineRange, meta typeMeta, drop input.DropFunc) bool {
	return meta.isUnwanted(drop, item.data) && tree.QuotesCloseOnTheirLines(item.data)
}

// itemTypeMeta returns the default for the list's items, such as Pod for a PodList. It is uncertain
// unless the document is certainly a list.
func (l *textList) itemTypeMeta() typeMeta {
	var meta typeMeta
	for _, lines := range l.headAndTail() {
		meta.scanLines(lines.data)
	}
	kind, isList := strings.CutSuffix(string(meta.kind), "List")
	meta.kind = []byte(kind)
	meta.uncertain = meta.uncertain || !isList
	return meta
}

// orDefault returns the list's default if apiVersion and kind are certainly absent.
func (meta typeMeta) orDefault(list typeMeta) typeMeta {
	if !meta.uncertain && meta.kind == nil && meta.apiVersion == nil {
		return list
	}
	return meta
}

// typeMeta finds an item's apiVersion and kind. Only lines at the column of its first key count, since a
// deeper "kind:" belongs to a nested value.
func (t lineRange) typeMeta(dashColumn int) typeMeta {
	column := t.keyColumn(dashColumn)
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
		case at >= 0 && at < column: // A blank line or comment has the indentation -1.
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
func (t lineRange) keyColumn(dashColumn int) int {
	first := bytes.TrimLeft(t.data[dashColumn+1:], " ")
	if len(first) == 0 || first[0] == '\n' || first[0] == '\r' || first[0] == '#' {
		return 0
	}
	return len(t.data) - len(first)
}

func (l *textList) headAndTail() []lineRange { return append([]lineRange{l.head}, l.tail...) }

// withoutItems joins the head and the tail of a list that was cut from source. Each jump tells the parser
// how many lines were cut out before a line, so that it can report the original line numbers.
func (l *textList) withoutItems(source chunk) chunk {
	frame := chunk{line: source.line, rendered: source.rendered}
	linesWritten := 0
	for _, lines := range l.headAndTail() {
		frame.jumps = append(frame.jumps, jump{line: linesWritten + 1, skipped: lines.line - linesWritten})
		frame.data = append(frame.data, lines.data...)
		linesWritten += lines.lineCount
		if !endsWithNewline(lines.data) {
			frame.data = append(frame.data, '\n')
		}
	}
	return frame
}
