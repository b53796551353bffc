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
// it either way, is made to depend on the line and on the branch's condition, its guard. The key b is
// among c.levels if the branch is rendered, and among c.untakenParents if not.
func (c *cursor) recordUncertainParent(l pendingLine, indent int) {
	for i, level := range c.levels {
		for _, guard := range level.guards {
			if level.indent <= indent && !hasGuard(l.lastGuards, guard) {
				c.recordAsPossibleChild(pathOf(c.levels[1:i]), guard, l)
				break
			}
		}
	}
	for _, parent := range c.untakenParents {
		inOppositeBranch := slices.ContainsFunc(l.lastGuards, func(guard dependency) bool { return areOpposite(guard.id, parent.guard.id) })
		if !inOppositeBranch && parent.level.encloses(indent, isItem(strings.TrimSpace(l.renderedText))) {
			c.recordAsPossibleChild(parent.containerPath, parent.guard, l)
		}
	}
}

// recordAsPossibleChild makes the field at path depend on l, and on the guard that decides l's parent.
func (c *cursor) recordAsPossibleChild(path []string, guard dependency, l pendingLine) {
	content := l.digest()
	for _, leaf := range l.unknownLeaves {
		content.layout, content.causes = hash(content.layout, leaf.id), content.causes.With(leaf.causes)
	}
	dependencies := []dependency{{role: placementRole, layout: guard.id, causes: guard.causes}, content}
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

// parentsLeftOpen returns the outermost level that a branch, or one within it, leaves open.
func (c *cursor) parentsLeftOpen(guard dependency) []untakenParent {
	open := slices.DeleteFunc(c.untakenParents, func(parent untakenParent) bool { return !hasGuard(parent.level.guards, guard) })
	for i, l := range c.levels {
		if hasGuard(l.guards, guard) {
			return append(open, untakenParent{l, guard, pathOf(c.levels[1:i])})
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
