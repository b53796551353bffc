package partial

import (
	"fmt"
	"slices"
	"strings"
)

// endLine adds the finished line of template output to the document, under the path of its YAML field:
//
//	{{- if .on }}
//	password: {{ .secret }}
//	{{- end }}
//
// If both values are unknown, the field password depends on .secret, and on its guard, the condition .on.
// Rendering goes on with made-up stand-ins for them. If the stand-in for .on is false, the branch is not
// taken. Its line then stays out of the document's text, but is recorded, since the real value may be true.
func (c *cursor) endLine() {
	// White space is content in a multi-line scalar, so even a branch that adds nothing else counts.
	isBlankInScalar := c.scalarIsOpen && isBlank(c.line.renderedText)
	isIndentedInScalar := c.continuesScalar(indentOf(c.line.renderedText))
	if isBlankInScalar && len(c.guards) > 0 {
		c.addGuardsToLine()
	}
	if isIndentedInScalar {
		c.applyInlineBoundaries() // trailing spaces count too, and so does the place of an {{ end }} among them
	}

	l := c.line
	l.notTaken = c.notTaken
	l.inMultilineScalar = isBlankInScalar || isIndentedInScalar
	c.line = pendingLine{}
	c.lineCount++
	if !c.notTaken {
		c.draft.text.WriteString(l.renderedText + "\n")
	}
	c.placeLine(l)
	// With the real values, the next lines may be nested below a key of an untaken branch.
	c.untakenParents = append(c.untakenParents, l.untakenParents...)
}

type lineKind int

const (
	fieldLine         lineKind = iota // `size: small`, or `- web`
	scalarLine                        // text below `script: |`
	blankScalarLine                   // an empty line in such a text
	unknownFieldsLine                 // `{{ .extra }}` alone, which renders no field here, but may with the real value
	ignoredLine                       // any other empty line or comment
)

func (c *cursor) classifyLine(l *pendingLine, indent int) lineKind {
	content := l.renderedText[indent:]
	blank := isBlank(content)
	startsWithUnknown := len(l.leadingUnknowns) > 0
	if l.inMultilineScalar {
		switch {
		case blank && !l.hasContent: // an unknown value is content, even if its stand-in is blank
			return blankScalarLine
		case blank && startsWithUnknown && !c.continuesScalar(indent): // real text would end the scalar
			return unknownFieldsLine
		}
		return scalarLine
	}

	switch {
	case !blank && !strings.HasPrefix(content, "#"):
		return fieldLine
	case startsWithUnknown:
		return unknownFieldsLine
	}
	return ignoredLine
}

// placeLine finds the path of a line, and records it there.
func (c *cursor) placeLine(l pendingLine) {
	indent := indentOf(l.renderedText)
	var parent []string
	switch c.classifyLine(&l, indent) {
	case ignoredLine:
		return
	case blankScalarLine: // its position among the other lines counts
		c.draft.lines = append(c.draft.lines, line{path: cutAtUntakenItem(c.currentPath()), blank: true, notTaken: c.notTaken})
		return
	case unknownFieldsLine:
		l.path = c.pathAbove(indent)
	case scalarLine:
		l.path = c.currentPath()
	case fieldLine:
		content := l.renderedText[indent:]
		// An untaken list item must not shift the indexes of the rendered ones.
		isUntakenItem := l.hasContent && c.notTaken && !l.continuesTakenItem
		parent = c.enterField(indent, content, isUntakenItem, l.firstGuards)
		c.closeUntakenParents(indent, isItem(content))
		l.path = c.currentPath()
		l.opensPath = len(l.path) > len(parent)
		c.draft.hasContent = c.draft.hasContent || !c.notTaken
	}
	if l.hasContent {
		l.dependencies = append(l.dependencies, c.listPosition(l, indent)...)
		c.recordLine(l, parent)
		c.recordUncertainParent(l, indent)
	}
}

// recordLine adds a line to the document. If its unknown values affect other fields too, each of those
// gets a line without text.
func (c *cursor) recordLine(l pendingLine, parent []string) {
	l.fullPath = l.path
	l.path = cutAtUntakenItem(l.path) // the untaken items of a list have no index, and count as one field
	c.draft.lines = append(c.draft.lines, l.line)

	if len(l.leadingUnknowns) == 0 && len(l.unknownLeaves) == 0 {
		return
	}

	// `{{ .secret }}: 1` may set any field of the parent.
	guards := l.guards()
	startsField := !l.inMultilineScalar && !isBlank(l.renderedText)
	if startsField && len(l.leadingUnknowns) > 0 {
		c.recordDependencies(parent, guards, l.leadingUnknowns...)
	}
	// `{{ dict "a" 1 "b" .secret | toYaml }}` makes only b uncertain.
	for _, leaf := range l.unknownLeaves {
		isPlaceholder := leaf.standInIsFiller || leaf.causes.lackProbableValue()
		c.recordDependencies(slices.Concat(parent, leaf.path), guards, dependency{
			role:          valueRole,
			id:            hash(append([]string{leaf.id}, leaf.path...)...),
			layout:        l.leafLayout,
			causes:        leaf.causes,
			isPlaceholder: !l.notTaken && isPlaceholder,
		})
	}
}

func (c *cursor) recordDependencies(path []string, guards []dependency, values ...dependency) {
	l := line{path: cutAtUntakenItem(path), fullPath: path, dependencies: slices.Concat(guards, values), notTaken: c.notTaken}
	c.draft.lines = append(c.draft.lines, l)
}

// listPosition is for a line that may add list items with the real values. They have no index, so it returns
// how many items precede them in each enclosing list. Moving the line then counts as a change.
func (c *cursor) listPosition(l pendingLine, indent int) (dependencies []dependency) {
	mayAddItems := c.notTaken || len(l.leadingUnknowns) > 0
	if !mayAddItems {
		return nil
	}
	for _, level := range c.levels {
		if level.items > 0 && level.indent <= indent {
			dependencies = append(dependencies, dependency{role: placementRole, layout: fmt.Sprint("after item ", level.items)})
		}
	}
	return dependencies
}
