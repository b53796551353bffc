package partial

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// enterField moves to the YAML field that a line starts, and returns the path of its parent map or list.
// c.levels is a stack of the open keys and list items:
//
//	a:         a
//	- x        a, 0
//	- b: 1     a, 1, b
//	  c: 2     a, 1, c
//
// The text has both sides of each `if` on an unknown value. guards are the conditions around the line, and
// inUntakenBranch is true on the side that is not rendered.
func (c *cursor) enterField(indent int, content string, inUntakenBranch bool, guards []dependency) (parent []string) {
	content = strings.TrimRight(content, " \t\r")
	startsItem := isItem(content)
	for !c.levels[len(c.levels)-1].encloses(indent, startsItem) {
		c.levels = c.levels[:len(c.levels)-1]
	}
	parent = c.currentPath()

	for isItem(content) { // "- - x" starts two items
		index := c.levels[len(c.levels)-1].addItem(inUntakenBranch)
		c.levels = append(c.levels, level{indent: indent, key: index, isItem: true, guards: guards})

		afterDash := strings.TrimLeft(content[1:], " ")
		indent += len(content) - len(afterDash)
		content = afterDash
	}
	if key, value, ok := cutKey(content); ok {
		c.levels = append(c.levels, level{indent: indent, key: key, guards: guards})
		content = value
	}
	c.scalarIsOpen = multilineScalarStart.MatchString(content)
	return parent
}

// level is a key or list item that encloses the current line.
type level struct {
	indent int
	key    string
	isItem bool
	// items counts its own list items.
	items int
	// guards are the conditions under which it is there.
	guards []dependency
}

// addItem returns the index of the level's next list item. An item that is not rendered is not counted, so
// that the others have the same index as in the output.
func (l *level) addItem(inUntakenBranch bool) string {
	if inUntakenBranch {
		return untakenItem
	}
	l.items++
	return strconv.Itoa(l.items - 1)
}

// encloses reports whether a line is below a level. The items of a list may have the
// indentation of its key.
func (l *level) encloses(indent int, startsItem bool) bool {
	return l.indent < indent || l.indent == indent && startsItem && !l.isItem
}

// currentPath is the path of the field that was entered last.
func (c *cursor) currentPath() []string {
	const deeperThanAnyLine = 1 << 24
	return c.pathAbove(deeperThanAnyLine)
}

// pathAbove is the path of the levels that enclose a line with an indentation.
func (c *cursor) pathAbove(indent int) (path []string) {
	for _, l := range c.levels[1:] { // the first level is the document itself
		if l.indent < indent {
			path = append(path, l.key)
		}
	}
	return path
}

func pathOf(levels []level) (path []string) {
	for _, l := range levels {
		path = append(path, l.key)
	}
	return path
}

// untakenItem is the index of a list item in an untaken branch.
const untakenItem = "-"

// cutAtUntakenItem ends a path at a list item of an untaken branch. Such items have no index, so all
// those of one list count as a single field, whose digest covers their order.
func cutAtUntakenItem(path []string) []string {
	if i := slices.Index(path, untakenItem); i >= 0 {
		return path[:i+1]
	}
	return path
}

func (c *cursor) continuesScalar(indent int) bool {
	return c.scalarIsOpen && indent > c.levels[len(c.levels)-1].indent
}

// multilineScalarStart matches a value whose text goes on in the next line: a block scalar, or an open quote.
var multilineScalarStart = regexp.MustCompile(`^(?:[&!]\S*\s+)*(?:[|>]|"(?:[^"\\]|\\.)*\\?$|'(?:[^']|'')*$)`)

func isItem(content string) bool { return content == "-" || strings.HasPrefix(content, "- ") }

func isBlank(text string) bool { return strings.TrimSpace(text) == "" }

func indentOf(text string) int { return len(text) - len(strings.TrimLeft(text, " ")) }

func cutKey(content string) (key, value string, ok bool) {
	if content == "" || content[0] == '{' || content[0] == '[' {
		return "", "", false
	}
	if quote := content[:1]; quote == `"` || quote == "'" {
		key, value, _ = strings.Cut(content[1:], quote)
		value, ok = strings.CutPrefix(value, ":")
	} else {
		key, value, ok = strings.Cut(content+" ", ": ")
	}
	return key, strings.TrimSpace(value), ok
}
