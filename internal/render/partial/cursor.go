package partial

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// splitDocuments splits a template's output into YAML documents, and traces each field to the unknown
// inputs that shape it. If .on is encrypted, the output has both sides of this branch:
//
//	kind: {{ if .on }}A{{ else }}B{{ end }}
//
// That rules out a YAML parser. The chart is rendered with a made-up value for .on, its stand-in. If that
// is true, the first side is taken: a cursor reads `kind: A`, which becomes the document's text. A copy of
// the cursor reads the untaken side as `kind: B`, and adds that line only to what the field depends on.
func splitDocuments(t Text) []Document {
	if text, ok := largeKnownText(t); ok {
		return []Document{{Text: text}}
	}
	var drafts []*documentDraft
	c := &cursor{drafts: &drafts}
	c.startDocument()
	c.read(t)
	if c.line.renderedText != "" || c.line.hasContent {
		c.endLine()
	}
	var out []Document
	for _, d := range drafts {
		if len(d.lines) > 0 {
			out = append(out, d.document())
		}
	}
	return out
}

// cursor reads template output, and finds the YAML field of each line by its indentation.
type cursor struct {
	// drafts are all documents so far, shared with the cursor's copies. draft is the current one.
	drafts *[]*documentDraft
	draft  *documentDraft
	// notTaken is true for a copy that reads an untaken branch.
	notTaken bool
	// guards are the conditions of the enclosing branches.
	guards []dependency
	// levels are the enclosing keys and list items. The first stands for the document itself.
	levels []level
	// untakenParents are keys and list items of untaken branches that may enclose the next line.
	untakenParents []untakenParent
	lineCount      int
	// scalarIsOpen is true while lines belong to a block scalar, or to a quoted one that is not closed.
	scalarIsOpen bool
	line         pendingLine
}

// largeText is a size that CRDs reach.
const largeText = 16 << 10

// largeKnownText returns a large output without unknown values or branches as one string. Such an
// output needs no tracking of fields, nor splitting.
func largeKnownText(t Text) (text string, ok bool) {
	size := 0
	for _, p := range t {
		isPlainText := p.kind == literalPiece && !p.standInIsFiller && p.encoded == nil
		if !isPlainText {
			return "", false
		}
		size += len(p.text)
	}
	if size < largeText || !shortcut.Allowed() {
		return "", false
	}
	var joined strings.Builder
	joined.Grow(size)
	for _, p := range t {
		joined.WriteString(strings.ReplaceAll(p.text, noValue, "")) // Helm removes "<no value>" too.
	}
	return joined.String(), true
}

func (c *cursor) startDocument() {
	c.draft = new(documentDraft)
	c.levels = []level{{indent: -1}}
	c.untakenParents = nil
	c.scalarIsOpen = false
	*c.drafts = append(*c.drafts, c.draft)
}

// read takes the pieces up to the end of the current branch, and returns those after it.
func (c *cursor) read(t Text) Text {
	for len(t) > 0 {
		p := t[0]
		t = t[1:]
		switch p.kind {
		case branchEnd:
			return t
		case branchStart:
			t = c.readBranch(p, t)
		default:
			c.write(p)
		}
	}
	return nil
}

// readBranch reads the branch that p starts, with its condition as a guard, and returns the pieces after
// it.
func (c *cursor) readBranch(p piece, t Text) Text {
	// Nothing hints at the result of a `lookup` or at an encrypted value. So the text of a branch that depends
	// on one, such as "N/A", is only a placeholder for the real text.
	isRendered := !p.notTaken && !c.notTaken
	writesPlaceholder := isRendered && p.causes.lackProbableValue()
	guard := dependency{role: guardRole, id: p.id, layout: p.layout, causes: p.causes, isPlaceholder: writesPlaceholder}
	if p.notTaken {
		return c.readUntakenBranch(guard, t)
	}
	return c.readTakenBranch(guard, t)
}

// readTakenBranch also records the boundaries of the branch: where on a line it starts and ends. In
// `{{ if .on }}a{{ end }}b`, the b is outside the branch, but the value that it completes depends on .on.
func (c *cursor) readTakenBranch(guard dependency, t Text) (rest Text) {
	outerGuards, before, firstLine := c.guards, c.line.renderedText, c.lineCount
	c.guards = append(slices.Clip(outerGuards), guard)
	c.line.boundaries = append(c.line.boundaries, c.openingBoundary(guard)...)
	rest = c.read(t)
	c.guards = outerGuards

	span := branchSpan{before: before, after: c.line.renderedText, inline: firstLine == c.lineCount}
	c.line.boundaries = append(c.line.boundaries, c.closingBoundary(guard, span)...)
	if span.inline {
		c.line.lastTakenBranch = takenBranch{id: guard.id, before: before}
	}
	return rest
}

func (c *cursor) readUntakenBranch(guard dependency, t Text) (rest Text) {
	copied := c.copyForUntakenBranch(guard)
	before := copied.line.renderedText
	rest = copied.read(t)

	span := branchSpan{before: before, after: copied.line.renderedText, inline: copied.lineCount == c.lineCount}
	c.line.boundaries = append(c.line.boundaries, c.closingBoundary(guard, span)...)
	copied.endLine()

	// If the branch ends with "---", the text after it belongs to a new document.
	hadSeparator := copied.draft != c.draft
	if hadSeparator && !c.draft.hasContent && isBlank(c.line.renderedText) {
		c.startDocument()
	}
	c.addUntakenParents(copied.parentsLeftOpen(guard))
	return rest
}

// copyForUntakenBranch returns a cursor at the same place, which can read on without moving c.
func (c *cursor) copyForUntakenBranch(guard dependency) cursor {
	copied := *c
	copied.notTaken = true
	copied.guards = append(slices.Clip(c.guards), guard)
	copied.levels = slices.Clone(c.levels)
	copied.untakenParents = slices.Clone(c.untakenParents)
	copied.line.dependencies = slices.Clone(c.line.dependencies)
	copied.line.untakenParents = slices.Clone(c.line.untakenParents)
	copied.line.boundaries = slices.Concat(c.line.boundaries, c.openingBoundary(guard))

	// c records what the line has so far. The copy records the line only if the branch adds to it.
	copied.line.hasContent, copied.line.leadingUnknowns, copied.line.unknownLeaves = false, nil, nil
	lineStartsListItem := strings.HasPrefix(strings.TrimLeft(c.line.renderedText, " "), "- ")
	if lineStartsListItem && !c.notTaken {
		copied.line.continuesTakenItem = true
	}
	// An `else` continues the line as it was before its `if`.
	if areOpposite(c.line.lastTakenBranch.id, guard.id) {
		copied.line.renderedText = c.line.lastTakenBranch.before
	}
	return copied
}
