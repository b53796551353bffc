package partial

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// A branch usually holds whole fields, and the lines around it mean the same with and without it.
// This file marks the lines for which that is not so, those that a repeated key hides, and those
// that repeat others by an alias.

// openingSeam is the start of a branch within a line.
func (c *cursor) openingSeam(guard mark) []mark {
	if strings.TrimSpace(c.line.shown) == "" {
		return nil
	}
	return []mark{{role: placeMark, layout: fmt.Sprintf("opens at %d: %s", len(c.line.text), guard.id)}}
}

// closingSeam is the end of a branch, unless it leaves the line as it found it. Before and after
// are the line at both ends of the branch.
func (c *cursor) closingSeam(guard mark, before, after string, inline bool) []mark {
	beforeBlank, afterBlank := strings.TrimSpace(before) == "", strings.TrimSpace(after) == ""
	if before == after && (inline || beforeBlank) {
		return nil
	}
	seam := mark{role: placeMark, causes: guard.causes, closes: guard.id, layout: fmt.Sprintf("closes at %d: %s%s", len(c.line.text), guard.id, guard.layout)}
	if inline {
		seam.layout = inlineSeam + seam.layout + addedSpace(before, after)
	} else {
		seam.layout += fmt.Sprint(indentOf(before), indentOf(after), len(after)-len(strings.TrimRight(after, " ")))
	}
	if !afterBlank {
		seam.role = valueMark
	}
	return []mark{seam}
}

const inlineSeam = "inline "

// addedSpace is what a branch adds to a line, if that is only white space.
func addedSpace(before, after string) string {
	added := strings.TrimPrefix(after, before)
	if strings.TrimSpace(added) != "" {
		return ""
	}
	return added
}

// crossSeams makes the line depend on the branches that end before some further text.
func (c *cursor) crossSeams(text string) {
	closesQuote := text != "" && strings.Trim(text, `"' `) == ""
	for _, seam := range c.line.seams {
		if closesQuote || c.inOtherSide(seam) {
			seam.role = placeMark
		}
		c.line.marks = append(c.line.marks, seam)
	}
	c.line.seams = nil
}

// inOtherSide reports whether the cursor is in the branch that excludes the one of a seam.
func (c *cursor) inOtherSide(seam mark) bool {
	return slices.ContainsFunc(c.guards, func(guard mark) bool { return excludes(seam.closes, guard.id) })
}

// crossInlineSeams is for the end of a line in a block scalar, where trailing spaces count.
func (c *cursor) crossInlineSeams() {
	for _, seam := range c.line.seams {
		if strings.HasPrefix(seam.layout, inlineSeam) {
			c.line.marks = append(c.line.marks, seam)
		}
	}
}

// rival is a key or list item in a branch that is not taken.
type rival struct {
	level
	guard mark
	// parent is the path of the map or list that holds it.
	parent []string
}

// openLevels returns the outermost level that a branch, or one within it, leaves open.
func (c *cursor) openLevels(guard mark) []rival {
	open := slices.DeleteFunc(c.rivals, func(r rival) bool { return !hasGuard(r.guards, guard) })
	for i, l := range c.levels {
		if hasGuard(l.guards, guard) {
			return append(open, rival{l, guard, pathOf(c.levels[1:i])})
		}
	}
	return open
}

func hasGuard(guards []mark, guard mark) bool {
	return slices.ContainsFunc(guards, func(other mark) bool { return other.id == guard.id })
}

func pathOf(levels []level) (path []string) {
	for _, l := range levels {
		path = append(path, l.key)
	}
	return path
}

func (c *cursor) addRivals(rivals []rival) {
	if strings.TrimSpace(c.line.shown) == "" {
		c.rivals = append(c.rivals, rivals...)
	} else {
		c.line.rivals = append(c.line.rivals, rivals...)
	}
}

// encloses reports whether a line is below a level. The items of a list may have the
// indentation of its key.
func (l level) encloses(indent int, startsItem bool) bool {
	return l.indent < indent || l.indent == indent && startsItem && !l.isItem
}

func (c *cursor) dropRivals(indent int, startsItem bool) {
	c.rivals = slices.DeleteFunc(c.rivals, func(r rival) bool { return !r.encloses(indent, startsItem) })
}

// recordMisplaced handles a line whose parent depends on a branch that the line is not in. It
// counts for the innermost field that holds it either way.
func (c *cursor) recordMisplaced(l pendingLine, indent int) {
	for i, level := range c.levels {
		for _, guard := range level.guards {
			if level.indent <= indent && !hasGuard(l.lastGuards, guard) {
				c.recordBelow(pathOf(c.levels[1:i]), guard, l)
				break
			}
		}
	}
	for _, r := range c.rivals {
		excluded := slices.ContainsFunc(l.lastGuards, func(guard mark) bool { return excludes(guard.id, r.guard.id) })
		if !excluded && r.encloses(indent, isItem(strings.TrimSpace(l.shown))) {
			c.recordBelow(r.parent, r.guard, l)
		}
	}
}

func (c *cursor) recordBelow(path []string, guard mark, l pendingLine) {
	content := l.digest()
	for _, leaf := range l.leaves {
		content.layout, content.causes = hash(content.layout, leaf.id), content.causes.With(leaf.causes)
	}
	marks := []mark{{role: placeMark, layout: guard.id, causes: guard.causes}, content}
	c.draft.lines = append(c.draft.lines, line{path: untilAbsentItem(path), marks: marks, absent: l.absent})
}

// digest stands for a line in the layout of another field.
func (l line) digest() mark {
	digest := mark{role: placeMark, layout: hash(l.text)}
	for _, m := range l.marks {
		digest.layout, digest.causes = hash(digest.layout, m.id, m.layout), digest.causes.With(m.causes)
	}
	return digest
}

// listPosition says how many items precede those that the stand-ins lack, since they have no index.
func (c *cursor) listPosition(l pendingLine, indent int) (marks []mark) {
	if !c.absent && len(l.structural) == 0 {
		return nil
	}
	for _, level := range c.levels {
		if level.items > 0 && level.indent <= indent {
			marks = append(marks, mark{role: placeMark, layout: fmt.Sprint("after item ", level.items)})
		}
	}
	return marks
}

// markRepeatedKeys makes all lines below a key as uncertain as any of them, if the stand-ins
// give that key twice. The second hides the first, which real values may not.
func (d *draft) markRepeatedKeys(documentGuards []mark) {
	counts := map[string]int{}
	for _, l := range d.lines {
		if l.absent || !l.opensPath {
			continue
		}
		key := strings.Join(l.path, "\x00")
		counts[key]++
		if counts[key] == 2 {
			d.shareCauses(l.path, documentGuards)
		}
	}
}

func (d *draft) shareCauses(path []string, documentGuards []mark) {
	shared := mark{role: placeMark}
	for _, l := range d.lines {
		for _, m := range l.marks {
			if l.isBelow(path) && !hasGuard(documentGuards, m) {
				shared.causes = shared.causes.With(m.causes)
			}
		}
	}
	for i, l := range d.lines {
		if l.isBelow(path) {
			d.lines[i].marks = append(slices.Clip(l.marks), shared)
		}
	}
}

// property matches an anchor or an alias where a value starts. An unknown value in its name is a NUL.
var property = regexp.MustCompile(`(?:^\s*|[-:?,\[{]\s+|[\[{,])([&*])([^\s,\[\]{}]*)`)

// followAliases makes each alias depend on all lines of its anchor.
func (d *draft) followAliases() {
	anchors := map[string][][]string{}
	for i, l := range d.lines {
		if l.isText || !strings.ContainsAny(l.text, "&*") {
			continue
		}
		for _, m := range property.FindAllStringSubmatch(l.text, -1) {
			if m[1] == "&" {
				anchors[m[2]] = append(anchors[m[2]], l.path)
				continue
			}
			d.lines[i].marks = slices.Concat(d.lines[i].marks, d.anchored(anchors, m[2], i))
		}
	}
}

// anchored lists the marks of what an alias on a line may repeat.
func (d *draft) anchored(anchors map[string][][]string, alias string, end int) (marks []mark) {
	anyName := len(d.lines[end].marks) > 0 // the line may have other text
	var paths [][]string
	for name, at := range anchors {
		if name == alias || anyName || strings.Contains(name, "\x00") {
			paths = append(paths, at...)
		}
	}
	for _, l := range d.lines[:end] {
		if slices.ContainsFunc(paths, l.isBelow) {
			marks = append(marks, l.digest())
		}
	}
	return marks
}
