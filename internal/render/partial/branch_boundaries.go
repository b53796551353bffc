package partial

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// A template branch with an unknown condition (a guard) usually holds whole YAML fields. This file
// covers the exceptions, where it affects other lines: a branch that starts or ends within a line or
// changes a line's parent, a repeated key, and a YAML alias. Such a line gets a dependency, whose
// layout text enters the digest by which its field is compared between revisions. With placementRole it
// changes only where the text stands, and not its value. "Untaken" branches are those that the assumed
// values do not take.

// openingBoundary returns the dependency for a branch that starts within a line, or nil.
func (c *cursor) openingBoundary(guard dependency) []dependency {
	if strings.TrimSpace(c.line.renderedText) == "" {
		return nil
	}
	return []dependency{{role: placementRole, layout: fmt.Sprintf("opens at %d: %s", len(c.line.knownText), guard.id)}}
}

// closingBoundary returns the dependency for the end of a branch, unless the branch leaves the line
// unchanged. before and after are the current line at the branch's start and end.
func (c *cursor) closingBoundary(guard dependency, before, after string, inline bool) []dependency {
	beforeBlank, afterBlank := strings.TrimSpace(before) == "", strings.TrimSpace(after) == ""
	if before == after && (inline || beforeBlank) {
		return nil
	}
	boundary := dependency{role: placementRole, causes: guard.causes, closes: guard.id, layout: fmt.Sprintf("closes at %d: %s%s", len(c.line.knownText), guard.id, guard.layout)}
	if inline {
		boundary.layout = inlineBoundary + boundary.layout + addedSpace(before, after)
	} else {
		boundary.layout += fmt.Sprint(indentOf(before), indentOf(after), len(after)-len(strings.TrimRight(after, " ")))
	}
	if !afterBlank {
		boundary.role = valueRole
	}
	return []dependency{boundary}
}

const inlineBoundary = "inline "

// addedSpace is what a branch adds to a line, if that is only white space.
func addedSpace(before, after string) string {
	added := strings.TrimPrefix(after, before)
	if strings.TrimSpace(added) != "" {
		return ""
	}
	return added
}

// applyBoundaries makes the line depend on its pending boundaries, since more text follows them.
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

// untakenParent is a key or list item in an untaken branch. It may enclose the lines after the branch.
type untakenParent struct {
	level
	guard dependency
	// parent is the path of the map or list that holds it.
	parent []string
}

// parentsLeftOpen returns the outermost level that a branch, or one within it, leaves open.
func (c *cursor) parentsLeftOpen(guard dependency) []untakenParent {
	open := slices.DeleteFunc(c.untakenParents, func(r untakenParent) bool { return !hasGuard(r.guards, guard) })
	for i, l := range c.levels {
		if hasGuard(l.guards, guard) {
			return append(open, untakenParent{l, guard, pathOf(c.levels[1:i])})
		}
	}
	return open
}

func hasGuard(guards []dependency, guard dependency) bool {
	return slices.ContainsFunc(guards, func(other dependency) bool { return other.id == guard.id })
}

func pathOf(levels []level) (path []string) {
	for _, l := range levels {
		path = append(path, l.key)
	}
	return path
}

func (c *cursor) addUntakenParents(parents []untakenParent) {
	if strings.TrimSpace(c.line.renderedText) == "" {
		c.untakenParents = append(c.untakenParents, parents...)
	} else {
		c.line.untakenParents = append(c.line.untakenParents, parents...)
	}
}

// encloses reports whether a line is below a level. The items of a list may have the
// indentation of its key.
func (l level) encloses(indent int, startsItem bool) bool {
	return l.indent < indent || l.indent == indent && startsItem && !l.isItem
}

func (c *cursor) closeUntakenParents(indent int, startsItem bool) {
	c.untakenParents = slices.DeleteFunc(c.untakenParents, func(r untakenParent) bool { return !r.encloses(indent, startsItem) })
}

// recordUncertainParent handles a line whose parent depends on a branch that the line is not in. The
// line is added to the innermost field that contains it either way.
func (c *cursor) recordUncertainParent(l pendingLine, indent int) {
	for i, level := range c.levels {
		for _, guard := range level.guards {
			if level.indent <= indent && !hasGuard(l.lastGuards, guard) {
				c.recordAsPossibleChild(pathOf(c.levels[1:i]), guard, l)
				break
			}
		}
	}
	for _, r := range c.untakenParents {
		excluded := slices.ContainsFunc(l.lastGuards, func(guard dependency) bool { return areOpposite(guard.id, r.guard.id) })
		if !excluded && r.encloses(indent, isItem(strings.TrimSpace(l.renderedText))) {
			c.recordAsPossibleChild(r.parent, r.guard, l)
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

// digest returns a dependency through which another field depends on this line.
func (l line) digest() dependency {
	digest := dependency{role: placementRole, layout: hash(l.knownText)}
	for _, dep := range l.dependencies {
		digest.layout, digest.causes = hash(digest.layout, dep.id, dep.layout), digest.causes.With(dep.causes)
	}
	return digest
}

// listPosition records how many items precede an untaken list item, which has no index.
func (c *cursor) listPosition(l pendingLine, indent int) (dependencies []dependency) {
	if !c.notTaken && len(l.leadingUnknowns) == 0 {
		return nil
	}
	for _, level := range c.levels {
		if level.items > 0 && level.indent <= indent {
			dependencies = append(dependencies, dependency{role: placementRole, layout: fmt.Sprint("after item ", level.items)})
		}
	}
	return dependencies
}

// markRepeatedKeys makes all lines below a repeated key as uncertain as any of them. With the stand-ins
// the second key hides the first, but real values may not repeat it.
func (d *documentDraft) markRepeatedKeys(documentGuards []dependency) {
	counts := map[string]int{}
	for _, l := range d.lines {
		if l.notTaken || !l.opensPath {
			continue
		}
		key := strings.Join(l.path, "\x00")
		counts[key]++
		if counts[key] == 2 {
			d.shareCauses(l.path, documentGuards)
		}
	}
}

// shareCauses gives each line below path the causes (the sorts of unknown input) of all those lines.
func (d *documentDraft) shareCauses(path []string, documentGuards []dependency) {
	shared := dependency{role: placementRole}
	for _, l := range d.lines {
		for _, dep := range l.dependencies {
			if l.isBelow(path) && !hasGuard(documentGuards, dep) {
				shared.causes = shared.causes.With(dep.causes)
			}
		}
	}
	for i, l := range d.lines {
		if l.isBelow(path) {
			d.lines[i].dependencies = append(slices.Clip(l.dependencies), shared)
		}
	}
}

// anchorOrAlias matches &name or *name at the start of a value. An unknown part of the name is a NUL.
var anchorOrAlias = regexp.MustCompile(`(?:^\s*|[-:?,\[{]\s+|[\[{,])([&*])([^\s,\[\]{}]*)`)

// followAliases makes each alias depend on all lines of its anchor.
func (d *documentDraft) followAliases() {
	anchors := map[string][][]string{}
	for i, l := range d.lines {
		if l.inMultilineScalar || !strings.ContainsAny(l.knownText, "&*") {
			continue
		}
		for _, dep := range anchorOrAlias.FindAllStringSubmatch(l.knownText, -1) {
			if dep[1] == "&" {
				anchors[dep[2]] = append(anchors[dep[2]], l.path)
				continue
			}
			d.lines[i].dependencies = slices.Concat(d.lines[i].dependencies, d.aliasDependencies(anchors, dep[2], i))
		}
	}
}

// aliasDependencies returns a dependency on each line that the alias on line end may repeat.
func (d *documentDraft) aliasDependencies(anchors map[string][][]string, alias string, end int) (dependencies []dependency) {
	anyName := len(d.lines[end].dependencies) > 0 // the real line may name another anchor
	var paths [][]string
	for name, at := range anchors {
		if name == alias || anyName || strings.Contains(name, "\x00") {
			paths = append(paths, at...)
		}
	}
	for _, l := range d.lines[:end] {
		if slices.ContainsFunc(paths, l.isBelow) {
			dependencies = append(dependencies, l.digest())
		}
	}
	return dependencies
}
