package yamlscan

import (
	"bytes"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// itemBatchSize is how many bytes of a long list are parsed at once.
const itemBatchSize = 256 << 10

// textList is a Kubernetes List whose text was split by indentation, without parsing it:
//
//	apiVersion: v1       head
//	items:               head
//	- apiVersion: v1     items[0]
//	  kind: ConfigMap    items[0]
//	- apiVersion: v1     items[1]
//	  kind: ConfigMap    items[1]
//	kind: List           tail
type textList struct {
	head  lineRange
	items []lineRange
	// tail is empty if the text ends with an item. It has several ranges only if "items:" is repeated.
	tail []lineRange
	// dashColumn is the indentation of the "-" that begins each item.
	dashColumn int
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
	f := newItemFinder(data)
	ok = f.scanLines()
	return f.list, ok && len(f.list.items) > 0
}

// listSection says how far into a List an itemFinder has read.
type listSection int

const (
	beforeItemsKey listSection = iota
	beforeFirstItem
	withinItems
	afterItems
)

// itemFinder assigns each line of a document to the head, an item or the tail of a list.
type itemFinder struct {
	list textList
	data []byte
	// offset and lineNumber are the position of the next line in data.
	offset, lineNumber int
	section            listSection
	// current is the range of list to which lines are added.
	current *lineRange
}

// newItemFinder returns a finder for a text that begins at the start of a document.
func newItemFinder(data []byte) *itemFinder {
	f := &itemFinder{data: data, section: beforeItemsKey, list: textList{head: lineRange{data: data[:0]}}}
	f.current = &f.list.head
	return f
}

// resumeItemFinder returns a finder for a text that follows the items of earlier.
func resumeItemFinder(data []byte, earlier textList) *itemFinder {
	return &itemFinder{
		data:    data,
		section: withinItems,
		list:    textList{head: earlier.head, dashColumn: earlier.dashColumn},
		current: new(lineRange), // The first line begins an item or the tail, and so replaces this.
	}
}

// scanLines fills f.list, and reports whether every line fits a plain list.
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
	case indent < 0: // A blank line or a comment stays in the current range.
		return true
	case f.section == withinItems && indent > f.list.dashColumn: // The current item continues.
		return true
	case f.section == beforeFirstItem, f.section == withinItems:
		return f.startItemOrTail(line, indent)
	}
	return f.scanHeadOrTailLine(line, indent)
}

// startItemOrTail accepts the dash of the next item, or a top-level key that ends the items.
func (f *itemFinder) startItemOrTail(line []byte, indent int) bool {
	if isDash(line[indent:]) && (f.section == beforeFirstItem || indent == f.list.dashColumn) {
		f.section = withinItems
		f.list.dashColumn = indent
		f.startRange(&f.list.items)
		return true
	}
	if indent > 0 || !isOtherKey(line) {
		return false
	}

	if f.section == withinItems {
		f.section = afterItems
	} else {
		f.section = beforeItemsKey // This "items:" was empty.
	}
	f.startRange(&f.list.tail)
	return true
}

// scanHeadOrTailLine accepts a plain top-level key, or an indented line of its value.
func (f *itemFinder) scanHeadOrTailLine(line []byte, indent int) bool {
	switch {
	case hasUnpairedQuote(line):
		return false // A multi-line string may begin here, whose content only looks like a list.
	case indent > 0:
		return true
	case !isItemsKey(line):
		return isOtherKey(line)
	case f.section == afterItems:
		return false // "items:" is repeated.
	}
	f.section = beforeFirstItem
	return true
}

func hasUnpairedQuote(line []byte) bool {
	return bytes.Count(line, []byte(`"`))%2 == 1 || bytes.Count(line, []byte("'"))%2 == 1
}

func isItemsKey(line []byte) bool {
	rest, ok := bytes.CutPrefix(line, []byte("items:"))
	return ok && len(rest) > 0 && isBlank(rest)
}

// isOtherKey reports whether a top-level line begins a plain key that cannot hold items. A line such as
// "items: [...]" is left to the parser, which notices if the key is repeated.
func isOtherKey(line []byte) bool {
	return isLetter(line[0]) && !bytes.HasPrefix(line, []byte("items"))
}

// isDash reports whether a text begins with the indicator of a list item.
func isDash(text []byte) bool {
	return text[0] == '-' && len(text) > 1 && (text[1] == ' ' || text[1] == '\n' || text[1] == '\r')
}
