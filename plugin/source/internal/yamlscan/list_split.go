package yamlscan

import (
	"bytes"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// itemBatchSize is how many bytes of a long list are parsed at once.
const itemBatchSize = 256 << 10

// textList is a Kubernetes List whose text was split into items without parsing it.
type textList struct {
	// head and tail are the lines before and after the items.
	head, tail []lineRange
	items      []lineRange
	indent     int
}

// lineRange is a run of consecutive lines, such as one list item. offset and line, both from 0, say
// where it begins in the text.
type lineRange struct {
	data                    []byte
	offset, line, lineCount int
}

// grow extends the range by the next line of the text.
func (t *lineRange) grow(line []byte) {
	t.data = t.data[:len(t.data)+len(line)]
	t.lineCount++
}

// cutList splits a block-style List, as kubectl prints it, into its wanted items. It does not cut a
// text that is not certainly a List, or that is short and has no unwanted items.
func cutList(data []byte, drop input.DropFunc) (l textList, cut bool) {
	if len(data) <= itemBatchSize && drop == nil || !bytes.Contains(data, []byte("items:")) {
		return l, false
	}
	l, ok := findItems(data)
	if !ok || l.itemTypeMeta().uncertain || hasRareBreak(data) {
		return l, false
	}
	kept := l.wantedItems(drop)
	if len(kept) == len(l.items) && len(data) <= itemBatchSize {
		return l, false
	}
	l.items = kept
	return l, true
}

// findItems splits a document at its "items:" line and at each item. It gives up on any line that it
// might misread.
func findItems(data []byte) (l textList, ok bool) {
	f := itemFinder{data: data}
	f.startRange(&f.list.head)
	ok = f.scanLines()
	return f.list, ok && len(f.list.items) > 0
}

// itemFinder assigns each line of a document to the head, an item or the tail of a list.
type itemFinder struct {
	list               textList
	data               []byte
	offset, lineNumber int
	// current is the range that the line belongs to.
	current *lineRange
	// inItems is true from the "items:" line to the end of the items.
	inItems, sawItem bool
	itemIndent       int
}

func (f *itemFinder) scanLines() bool {
	for line := range bytes.Lines(f.data) {
		if !f.scanLine(line) {
			return false
		}
		f.current.grow(line)
		f.offset += len(line)
		f.lineNumber++
	}
	return true
}

func (f *itemFinder) startRange(ranges *[]lineRange) {
	*ranges = append(*ranges, lineRange{data: f.data[f.offset:f.offset], offset: f.offset, line: f.lineNumber})
	f.current = &(*ranges)[len(*ranges)-1]
}

// scanLine starts a new range if the line begins one. It returns false if the line does not fit a plain
// list.
func (f *itemFinder) scanLine(line []byte) bool {
	indent := indentation(line)
	switch {
	case indent >= 0 && !f.inItems && bytes.Count(line, []byte(`"`))%2+bytes.Count(line, []byte("'"))%2 > 0:
		return false // a multi-line string may begin here, whose content only looks like a list
	case indent < 0, indent > f.itemIndent && f.sawItem, indent > 0 && !f.inItems:
		// A blank line, a comment, or a continuation of the current range.
	case f.inItems && isDash(line[indent:]) && (!f.sawItem || indent == f.itemIndent):
		f.list.indent, f.itemIndent, f.sawItem = indent, indent, true
		f.startRange(&f.list.items)
	case indent > 0 || !isLetter(line[0]):
		return false
	case isItemsKey(line):
		if f.inItems || f.sawItem {
			return false
		}
		f.inItems = true
	case f.inItems:
		f.inItems, f.itemIndent = false, 0
		f.startRange(&f.list.tail)
	}
	return true
}

func isItemsKey(line []byte) bool {
	rest, ok := bytes.CutPrefix(line, []byte("items:"))
	return ok && len(rest) > 0 && isBlank(rest)
}

// isDash reports whether a text begins with the indicator of a list item.
func isDash(text []byte) bool {
	return text[0] == '-' && len(text) > 1 && (text[1] == ' ' || text[1] == '\n' || text[1] == '\r')
}
