package yamlscan

import (
	"errors"
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// portionSize is how much of a list that is too long for one piece is read at
// once.
const portionSize = 1 << 20

// longList is a list of objects that is longer than what is parsed in one piece.
// Its items are found while it is being read, and its text is not kept.
type longList struct {
	drop input.DropFunc
	// list has the items of the latest portion, and the first lines of all.
	list textList
	// begun is set from the first portion on; broken when a later one is no
	// part of a list.
	begun, broken bool
	// line is where the document begins; group collects its items.
	line  int
	group *group
}

// portion looks at the text of a document so far and returns how much of it are
// items that can be taken; 0 if that is not known, or it is no list.
func (l *longList) portion(data []byte) int {
	if l.broken || !l.begun && looksLikeJSON(data) || !l.find(data) {
		return 0
	}
	rest := len(data)
	if len(l.list.tail) > 0 {
		rest = l.list.tail[0].at
		l.list.tail = nil
	} else if n := len(l.list.items); n > 0 {
		rest = l.list.items[n-1].at
		l.list.items = l.list.items[:n-1]
	}
	if len(l.list.items) == 0 {
		return 0
	}
	l.begun = true
	return rest
}

// find sorts the lines of a portion.
func (l *longList) find(data []byte) bool {
	f := itemFinder{data: data}
	if l.begun {
		f.inside, f.some, f.level = true, true, l.list.indent
		f.list.indent, f.list.head = l.list.indent, l.list.head
		f.run = new(textItem) // until the first item begins
	} else {
		f.begin(&f.list.head)
	}
	if !f.lines() || hasRareBreak(data) {
		l.broken = l.begun
		return false
	}
	if !l.begun {
		f.list.head[0].data = slices.Clone(f.list.head[0].data)
	}
	l.list = f.list
	return true
}

// keep selects the items that have to be parsed. Of those without a kind of
// their own the end of the list will tell.
func (l *longList) keep() []textItem {
	return slices.DeleteFunc(l.list.items, func(t textItem) bool {
		return l.drop != nil && t.identity(l.list.indent).dropped(l.drop, t.data) && t.closed()
	})
}

// refused is the error about a long text that is no such list.
func refused(limit int64) error {
	return tree.LimitError("a YAML document of more than " + strconv.FormatInt(limit, 10) + " bytes that is not a plain list")
}

// inLongList is an error about an item of such a list, or its frame.
func inLongList(err error, limit int64) error {
	problem := refused(limit)
	var e *input.Error
	if !errors.As(err, &e) {
		return problem
	}
	return &input.Error{Position: e.Position, Problem: problem.Error() + ": " + e.Problem, Err: problem}
}
