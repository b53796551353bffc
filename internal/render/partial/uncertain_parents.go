package partial

import (
	"slices"
	"strings"
)

// recordUncertainParent handles a YAML line whose parent depends on a template branch that the line is
// not in:
//
//	spec:
//	  a:
//	  {{- if .on }}
//	  b:
//	  {{- end }}
//	    c: 1
//
// If .on is unknown, the last line may be spec.a.c or spec.b.c. So spec, the innermost field that contains
// it either way, is made to depend on the line and on the branch's condition, its guard.
func (c *cursor) recordUncertainParent(l pendingLine, indent int) {
	guardsOfLine := l.lastGuards

	// If the branch is rendered, b is one of the levels: the keys and list items that enclose the cursor.
	for i, level := range c.levels {
		for _, guard := range level.guards {
			if level.indent <= indent && !hasGuard(guardsOfLine, guard) {
				c.recordAsPossibleChild(c.pathAboveLevel(i), guard, l)
				break
			}
		}
	}

	// Otherwise, b is an untaken parent. It cannot enclose a line in the `else` of its own `if`.
	for _, parent := range c.untakenParents {
		inOppositeBranch := slices.ContainsFunc(guardsOfLine, func(guard dependency) bool { return areOpposite(guard.id, parent.guard.id) })
		if !inOppositeBranch && parent.level.encloses(indent, isItem(strings.TrimSpace(l.renderedText))) {
			c.recordAsPossibleChild(parent.containerPath, parent.guard, l)
		}
	}
}

// pathAboveLevel returns the path of the map or list that holds level i. Level 0 is the document, and has no key.
func (c *cursor) pathAboveLevel(i int) []string { return pathOf(c.levels[1:i]) }

// recordAsPossibleChild makes the field at path depend on l, and on the guard that decides l's parent.
// It gives the field a line without text, so that an edit of either changes the field's Layout digest.
func (c *cursor) recordAsPossibleChild(path []string, guard dependency, l pendingLine) {
	content := l.digest()
	for _, leaf := range l.unknownLeaves { // the unknown parts of a map that toYaml wrote here
		content.layout = hash(content.layout, leaf.id)
		content.causes = content.causes.With(leaf.causes)
	}
	placement := dependency{role: placementRole, layout: guard.id, causes: guard.causes}
	dependencies := []dependency{placement, content}
	c.draft.lines = append(c.draft.lines, line{path: cutAtUntakenItem(path), dependencies: dependencies, notTaken: l.notTaken})
}

// untakenParent is a key or list item in a branch that is not rendered. With the real values it may
// exist, and enclose the lines after the branch.
type untakenParent struct {
	level level
	// guard is the condition of the branch.
	guard dependency
	// containerPath is the path of the map or list that holds it.
	containerPath []string
}

// parentsLeftOpen returns the keys and items that may enclose the lines after a branch, like b above: its own
// outermost level that is still open, and those of the untaken branches inside it.
func (c *cursor) parentsLeftOpen(guard dependency) []untakenParent {
	isOutsideBranch := func(parent untakenParent) bool { return !hasGuard(parent.level.guards, guard) }
	open := slices.DeleteFunc(c.untakenParents, isOutsideBranch)
	for i, l := range c.levels {
		if hasGuard(l.guards, guard) {
			return append(open, untakenParent{level: l, guard: guard, containerPath: c.pathAboveLevel(i)})
		}
	}
	return open
}

// addUntakenParents makes them possible parents of the current line, or of the next if this one has begun.
func (c *cursor) addUntakenParents(parents []untakenParent) {
	if isBlank(c.line.renderedText) {
		c.untakenParents = append(c.untakenParents, parents...)
	} else {
		c.line.untakenParents = append(c.line.untakenParents, parents...)
	}
}

// closeUntakenParents forgets those that a line with this indentation ends.
func (c *cursor) closeUntakenParents(indent int, startsItem bool) {
	c.untakenParents = slices.DeleteFunc(c.untakenParents, func(parent untakenParent) bool { return !parent.level.encloses(indent, startsItem) })
}
