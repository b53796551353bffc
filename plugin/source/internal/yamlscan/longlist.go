package yamlscan

import (
	"errors"
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// portionSize is how much of a longList is read at once.
const portionSize = 1 << 20

// longListState says whether the current document is read as a longList.
type longListState int

const (
	// listUndetected means that the document is short so far, or does not look like a List.
	listUndetected longListState = iota
	// listInPortions means that at least one portion was cut off.
	listInPortions
	// listMalformed means that the text after a portion did not fit a List, so no more are cut off.
	listMalformed
)

// longList reads a Kubernetes List that is too long to parse at once, without keeping its text.
//
// Whenever the splitter has buffered enough of a document, it calls cutPortion, and Stream.sendPortion
// then sends the wantedItems of that portion. The text that is left at the end goes to finish.
//
//	apiVersion: v1       the head, which is kept until the end
//	items:
//	- kind: ConfigMap    a complete item, so it is in this portion
//	- kind: NodePool     the buffer ends here and the item may continue, so it waits for the next one
//	kind: List           the tail, which is not read yet
type longList struct {
	drop  input.DropFunc
	state longListState
	// portion has the items of the latest portion, and the head of the whole List.
	portion textList
	// startLine is the line of the file at which the List begins.
	startLine int
	// parsed is where the Merger collects the items of all portions.
	parsed *splitList
}

func (l *longList) isDetected() bool { return l.state != listUndetected }

// cutPortion makes the complete items at the start of data the latest portion, and returns the offset at
// which they end. It returns 0 if there are none, or if data does not fit a List.
func (l *longList) cutPortion(data []byte) int {
	if l.state == listMalformed || l.state == listUndetected && looksLikeJSON(data) {
		return 0
	}
	list, ok := l.split(data)
	if !ok {
		if l.state == listInPortions {
			l.state = listMalformed
		}
		return 0
	}

	items, end := completeItems(list)
	if len(items) == 0 {
		return 0
	}
	l.state = listInPortions
	l.portion = textList{head: list.head, items: items, dashColumn: list.dashColumn}
	return end
}

// completeItems returns the items that cannot continue in unread text, and the offset at which they end.
// The last item is complete only if the tail follows it.
func completeItems(list textList) (items []lineRange, end int) {
	switch {
	case len(list.items) == 0:
		return nil, 0
	case len(list.tail) > 0:
		return list.items, list.tail[0].offset
	}
	last := len(list.items) - 1
	return list.items[:last], list.items[last].offset
}

// finish returns the wanted items of the List's last chunk, with the head and the tail. ok is false if the
// document turns out to be no plain List, which may show only now because kubectl prints the kind last.
func (l *longList) finish(last chunk) (list textList, ok bool) {
	list, ok = l.split(last.data)
	if !ok || list.itemTypeMeta().uncertain {
		return textList{}, false
	}
	list.items = l.wantedItems(list)
	// Lines count from the start of the chunk. The head came before it, so its line is negative.
	list.head.line = l.startLine - last.line
	return list, true
}

// split finds the items in the text after the latest portion. ok is false if it does not fit a List.
func (l *longList) split(data []byte) (list textList, ok bool) {
	f := newItemFinder(data)
	if l.isDetected() {
		f = resumeItemFinder(data, l.portion)
	}
	if !f.scanLines() || hasRareBreak(data) {
		return textList{}, false
	}
	if !l.isDetected() {
		// The head is needed until the end, and must not keep the first portion in memory.
		f.list.head.data = slices.Clone(f.list.head.data)
	}
	return f.list, true
}

// wantedItems filters a portion's items in place, and returns those that have to be parsed. Items without
// a kind are kept, since the List's kind may follow them.
func (l *longList) wantedItems(portion textList) []lineRange {
	return slices.DeleteFunc(portion.items, func(item lineRange) bool {
		return l.drop != nil && canSkipItem(item, item.typeMeta(portion.dashColumn), l.drop)
	})
}

func tooLongToParseError(limit int64) error {
	return tree.LimitError("a YAML document of more than " + strconv.FormatInt(limit, 10) + " bytes that is not a plain list")
}

// longListError wraps an error in a part of a long list, which cannot be parsed as a whole instead.
func longListError(err error, limit int64) error {
	problem := tooLongToParseError(limit)
	var e *input.Error
	if !errors.As(err, &e) {
		return problem
	}
	return &input.Error{Position: e.Position, Problem: problem.Error() + ": " + e.Problem, Err: problem}
}
