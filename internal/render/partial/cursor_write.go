package partial

import (
	"slices"
	"strings"
)

// write adds a piece of template output, which is literal text or an unknown value, to the current line.
// An unknown value is rendered as a made-up stand-in, so that the output stays YAML.
//
// If .secret is encrypted, the two pieces of `name: web-{{ .secret }}` give:
//
//	renderedText   "name: web-hidden", with the value's stand-in
//	knownText      "name: web-" + unknownMark
//	dependencies   .secret, and the conditions of the enclosing branches
func (c *cursor) write(p piece) {
	atLineStart := strings.Trim(c.line.renderedText, " -") == "" // after at most indentation and list dashes
	text := p.textToRender(atLineStart)

	// An unknown text in the first column may really be whole documents, even if its stand-in is empty.
	isUnknownText := p.kind == unknownPiece && p.encoded == nil
	inFirstColumn := c.line.renderedText == ""
	if isUnknownText && inFirstColumn && isBlank(text) {
		c.draft.mayAddDocuments = true
	}

	// `toYaml` of {size: 3, password: SECRET} is known text, except for the one unknown leaf.
	if p.isYAMLMap() && c.canStartField() {
		c.line.unknownLeaves = append(c.line.unknownLeaves, p.encoded.leaves...)
		c.line.leafLayout += p.layout
		p.kind = literalPiece
	}
	c.writeLines(p, text, atLineStart)
}

// textToRender returns the text of a piece, as Helm would print it. After `key: `, an empty stand-in would
// read as null, so a value about which nothing is known becomes the word "hidden".
func (p piece) textToRender(atLineStart bool) string {
	text := strings.ReplaceAll(p.text, noValue, "")
	if p.standInIsFiller && isBlank(text) && !atLineStart {
		return fillerText
	}
	return text
}

// writeLines appends the text of p, and begins a new line at each line break.
func (c *cursor) writeLines(p piece, text string, atLineStart bool) {
	isMadeUp := p.standInIsFiller || p.causes.lackProbableValue()
	isRendered := !c.notTaken
	value := dependency{role: valueRole, id: p.id, layout: p.layout, causes: p.causes, isPlaceholder: isRendered && isMadeUp}

	segments := strings.Split(text, "\n")
	for i, segment := range segments {
		if i > 0 {
			c.endLine()
			atLineStart = true
		}
		switch {
		case p.kind == literalPiece:
			c.line.knownText += segment
			if !isBlank(segment) {
				c.noteContent(segment)
			}
		case !isBlank(segment) || i == len(segments)-1: // even a blank stand-in is recorded once
			c.line.addUnknown(value, atLineStart)
			c.noteContent(segment)
		}
		c.line.renderedText += segment
		if segment != "" {
			c.line.lastTakenBranch = takenBranch{} // the line no longer ends with that branch
		}
		c.readSeparator()
	}
}

// pendingLine is the line that is being read. Both branches of an `if` on an unknown value are read, but only
// the one that the stand-ins take is rendered. The condition of a branch is called its guard.
type pendingLine struct {
	line
	// hasContent is true if it has more than white space.
	hasContent bool
	// continuesTakenItem is true if the line began a list item before the untaken branch.
	continuesTakenItem bool
	// leadingUnknowns are unknown values at the start of the line, which may expand to any fields.
	leadingUnknowns []dependency
	// unknownLeaves are the unknown parts of a map that toYaml wrote at this line.
	unknownLeaves []leaf
	// leafLayout says how that map was indented or trimmed.
	leafLayout string
	// firstGuards and lastGuards are the conditions of its first and last text.
	firstGuards, lastGuards []dependency
	// boundaries are the starts and ends of branches, which matter if more text follows on the line.
	boundaries []dependency
	// untakenParents are keys in untaken branches. With the real values, the next lines may be nested below them.
	untakenParents []untakenParent
	// lastTakenBranch is the branch that the line ends with, if it lies wholly on this line.
	// An `else` that follows must continue from the text before that branch.
	lastTakenBranch takenBranch
}

// takenBranch is a branch that the stand-ins take, with the line as it was before.
type takenBranch struct{ id, before string }

func (p piece) isYAMLMap() bool { return p.encoded != nil && p.encoded.leaves != nil }

func (c *cursor) canStartField() bool {
	return isBlank(c.line.renderedText) && !c.continuesScalar(len(c.line.renderedText))
}

func (l *pendingLine) addUnknown(value dependency, atLineStart bool) {
	if atLineStart {
		l.leadingUnknowns = append(l.leadingUnknowns, value)
	}
	l.knownText += unknownMark
	l.dependencies = append(l.dependencies, value)
}

// noteContent makes the line depend on the branches before and around a text that is about to be added.
func (c *cursor) noteContent(text string) {
	c.applyBoundaries(text)
	c.addGuardsToLine()
}

func (c *cursor) addGuardsToLine() {
	if isBlank(c.line.renderedText) {
		c.line.firstGuards = c.guards
	}
	c.line.hasContent = true
	c.line.lastGuards = c.guards
	if len(c.line.dependencies) == 0 {
		c.line.dependencies = slices.Grow(c.line.dependencies, len(c.guards))
	}
	for _, guard := range c.guards {
		if !slices.Contains(c.line.dependencies, guard) {
			c.line.dependencies = append(c.line.dependencies, guard)
		}
	}
}

// readSeparator starts a new document, and drops the "---" from the line. It does not wait for the end of
// the line, because a branch that follows on it already belongs to the new document.
func (c *cursor) readSeparator() {
	rest, separates := strings.CutPrefix(c.line.renderedText, "---")
	if !separates {
		return
	}
	c.startDocument()
	c.line.renderedText = strings.TrimLeft(rest, " ")
	c.line.knownText = strings.TrimLeft(strings.TrimPrefix(c.line.knownText, "---"), " ")
	c.line.untakenParents = nil                                        // they were keys of the previous document
	if c.line.renderedText == "" && len(c.line.leadingUnknowns) == 0 { // The line had only a separator.
		c.line = pendingLine{}
	}
}
