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

// longList is a Kubernetes List that is too long to parse at once. It is split into items portion by
// portion while it is read, and its text is not kept.
type longList struct {
	drop input.DropFunc
	// list has the items of the latest portion, and the head of the whole list.
	list textList
	// begun is set from the first portion on. broken is set if a later portion does not fit a list.
	begun, broken bool
	// line is where the document begins. splitList collects its items.
	line      int
	splitList *splitList
}

// completeItemBytes returns how many leading bytes of data hold complete items, or 0 if data is not
// known to be a list. The last item may be incomplete, so it is left for the next portion.
func (l *longList) completeItemBytes(data []byte) int {
	if l.broken || !l.begun && looksLikeJSON(data) || !l.splitPortion(data) {
		return 0
	}
	end := len(data)
	if len(l.list.tail) > 0 {
		end = l.list.tail[0].offset
		l.list.tail = nil
	} else if n := len(l.list.items); n > 0 {
		end = l.list.items[n-1].offset
		l.list.items = l.list.items[:n-1]
	}
	if len(l.list.items) == 0 {
		return 0
	}
	l.begun = true
	return end
}

// splitPortion splits data into items, and reports whether it fits a list.
func (l *longList) splitPortion(data []byte) bool {
	f := itemFinder{data: data}
	// Continue within the items, with the head and indentation of the first portion.
	if l.begun {
		f.inItems, f.sawItem, f.itemIndent = true, true, l.list.indent
		f.list.indent, f.list.head = l.list.indent, l.list.head
		f.current = new(lineRange) // until the first item begins
	} else {
		f.startRange(&f.list.head)
	}
	if !f.scanLines() || hasRareBreak(data) {
		l.broken = l.begun
		return false
	}
	if !l.begun {
		f.list.head[0].data = slices.Clone(f.list.head[0].data)
	}
	l.list = f.list
	return true
}

// wantedItems returns the items that have to be parsed. Items without a kind are kept, since the list's
// kind may follow them.
func (l *longList) wantedItems() []lineRange {
	return slices.DeleteFunc(l.list.items, func(t lineRange) bool {
		return l.drop != nil && t.typeMeta(l.list.indent).isUnwanted(l.drop, t.data) && t.hasClosedQuotes()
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
