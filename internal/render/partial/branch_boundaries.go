package partial

import (
	"fmt"
	"slices"
	"strings"
)

// A template branch on an unknown condition usually holds whole YAML lines. If it starts or ends within
// a line, that place matters too. These two lines have the same text and the same condition, but they
// differ if .on is false:
//
//	v: {{ if .on }}a{{ end }}b
//	v: {{ if .on }}ab{{ end }}
//
// So each such boundary becomes a dependency of the line, once more text follows it there. Its layout is a
// text that describes the place. That text is hashed to compare the field between revisions, so it must
// change with every edit that moves the boundary.

// openingBoundary returns the dependency for a branch that starts within a line, or nil. guard is the
// branch's condition.
func (c *cursor) openingBoundary(guard dependency) []dependency {
	if isBlank(c.line.renderedText) { // The cursor is at the start of a line.
		return nil
	}
	return []dependency{{role: placementRole, layout: fmt.Sprintf("opens at %d: %s", c.boundaryColumn(), guard.id)}}
}

// boundaryColumn is the length of the line so far. It measures knownText, which has a fixed mark for each
// unknown value, and so does not depend on the sample values in renderedText.
func (c *cursor) boundaryColumn() int { return len(c.line.knownText) }

// branchSpan says what a branch did to the line that is being read.
type branchSpan struct {
	// before and after are the text of the current line at the branch's start and at its end.
	before, after string
	// inline is true if the branch has no line break.
	inline bool
}

// leavesLineUnchanged reports whether the text after the branch continues the same way with or without it.
func (s branchSpan) leavesLineUnchanged() bool {
	if s.before != s.after {
		return false
	}
	// After a line break, equal text is on another line. That is harmless only if it is mere indentation.
	return s.inline || isBlank(s.before)
}

// indentation describes the spaces at both ends of a branch of several lines. They decide at which level
// of the YAML the next text lands, if the branch is skipped and if it is taken.
func (s branchSpan) indentation() string {
	trailingSpaces := len(s.after) - len(strings.TrimRight(s.after, " "))
	return fmt.Sprint(indentOf(s.before), indentOf(s.after), trailingSpaces)
}

// closingBoundary returns the dependency for the end of the branch whose condition is guard, or nil.
// The text after that end is no longer under the condition, yet still depends on it. So the boundary passes
// on the condition's two digests (id and layout), and the reasons why it is unknown (causes).
func (c *cursor) closingBoundary(guard dependency, span branchSpan) []dependency {
	if span.leavesLineUnchanged() {
		return nil
	}

	layout := fmt.Sprintf("closes at %d: %s%s", c.boundaryColumn(), guard.id, guard.layout)
	if span.inline {
		layout = inlineBoundary + layout + addedSpace(span.before, span.after)
	} else {
		layout += span.indentation()
	}

	role := valueRole // the branch supplies a part of the line's value, like the "a" above
	if isBlank(span.after) {
		role = placementRole // it supplies only indentation, and so decides where the line belongs
	}
	return []dependency{{role: role, causes: guard.causes, closes: guard.id, layout: layout}}
}

// inlineBoundary begins the layout of the end of a branch that has no line break.
const inlineBoundary = "inline "

func closesInlineBranch(boundary dependency) bool {
	return strings.HasPrefix(boundary.layout, inlineBoundary)
}

// addedSpace is what a branch adds to a line, if that is only white space.
func addedSpace(before, after string) string {
	added := strings.TrimPrefix(after, before)
	if !isBlank(added) {
		return ""
	}
	return added
}

// applyBoundaries makes the line depend on its pending boundaries, since text follows them. A closing
// quote does not continue the value from the branch, and neither does the text of its `else`.
func (c *cursor) applyBoundaries(text string) {
	closesQuote := text != "" && strings.Trim(text, `"' `) == ""
	for _, boundary := range c.line.boundaries {
		if closesQuote || c.inOppositeBranch(boundary) {
			boundary.role = placementRole
		}
		c.line.dependencies = append(c.line.dependencies, boundary)
	}
	c.line.boundaries = nil
}

// inOppositeBranch reports whether the cursor is in the `else` of the branch that a boundary closes.
func (c *cursor) inOppositeBranch(boundary dependency) bool {
	return slices.ContainsFunc(c.guards, func(guard dependency) bool { return areOpposite(boundary.closes, guard.id) })
}

// applyInlineBoundaries is for the end of a line in a block scalar, where trailing spaces count.
func (c *cursor) applyInlineBoundaries() {
	for _, boundary := range c.line.boundaries {
		if closesInlineBranch(boundary) {
			c.line.dependencies = append(c.line.dependencies, boundary)
		}
	}
}
