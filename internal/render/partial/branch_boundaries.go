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
// So each such boundary becomes a dependency of the line. Its layout is a description of the place, which
// is hashed into the digest by which the field is compared between revisions. A boundary stays pending
// until more text follows it on the line.

// openingBoundary returns the dependency for a branch that starts within a line, or nil.
func (c *cursor) openingBoundary(guard dependency) []dependency {
	if isBlank(c.line.renderedText) {
		return nil
	}
	return []dependency{{role: placementRole, layout: fmt.Sprintf("opens at %d: %s", len(c.line.knownText), guard.id)}}
}

// branchSpan says what a branch did to the line that is being read.
type branchSpan struct {
	// before and after are the text of the current line at the branch's start and at its end.
	before, after string
	// inline is true if the branch has no line break.
	inline bool
}

func (s branchSpan) leavesLineUnchanged() bool {
	return s.before == s.after && (s.inline || isBlank(s.before))
}

// closingBoundary returns the dependency for the end of the branch whose condition is guard, or nil.
func (c *cursor) closingBoundary(guard dependency, span branchSpan) []dependency {
	if span.leavesLineUnchanged() {
		return nil
	}

	layout := fmt.Sprintf("closes at %d: %s%s", len(c.line.knownText), guard.id, guard.layout)
	if span.inline {
		layout = inlineBoundary + layout + addedSpace(span.before, span.after)
	} else {
		trailingSpaces := len(span.after) - len(strings.TrimRight(span.after, " "))
		layout += fmt.Sprint(indentOf(span.before), indentOf(span.after), trailingSpaces)
	}

	role := valueRole // text that follows would continue a value from the branch
	if isBlank(span.after) {
		role = placementRole // the branch only decides how that text is indented
	}
	return []dependency{{role: role, causes: guard.causes, closes: guard.id, layout: layout}}
}

// inlineBoundary begins the layout of the end of a branch that has no line break.
const inlineBoundary = "inline "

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
		if strings.HasPrefix(boundary.layout, inlineBoundary) {
			c.line.dependencies = append(c.line.dependencies, boundary)
		}
	}
}
