package partial

import (
	"slices"
	"strings"
)

// write adds a piece of template output, which is literal text or an unknown value, to the current line.
// If .secret is encrypted, the two pieces of `name: web-{{ .secret }}` give:
//
//	renderedText   "name: web-hidden", with the value's stand-in
//	knownText      "name: web-" + unknownMark
//	dependencies   .secret, and the conditions of the enclosing branches
func (c *cursor) write(p piece) {
	text := strings.ReplaceAll(p.text, noValue, "")
	atLineStart := strings.Trim(c.line.renderedText, " -") == ""
	if p.standInIsFiller && isBlank(text) && !atLineStart {
		text = fillerText
	}
	// An unknown value with an empty stand-in in the first column may really print whole documents.
	if p.kind == unknownPiece && p.encoded == nil && c.line.renderedText == "" && isBlank(text) {
		c.draft.mayAddDocuments = true
	}
	// A map from toYaml counts as known text, and only its unknown leaves become dependencies.
	if p.isYAMLMap() && c.canStartField() {
		c.line.unknownLeaves = append(c.line.unknownLeaves, p.encoded.leaves...)
		c.line.leafLayout += p.layout
		p.kind = literalPiece
	}

	isPlaceholder := p.standInIsFiller || p.causes.lackProbableValue()
	value := dependency{role: valueRole, id: p.id, layout: p.layout, causes: p.causes, standIn: !c.notTaken && isPlaceholder}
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
			c.line.lastTakenBranch = takenBranch{}
		}
		c.readSeparator()
	}
}

// pendingLine is the line that is being read.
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
	// untakenParents take effect on the next line.
	untakenParents []untakenParent
	// lastTakenBranch is the branch that the line ends with, if it lies wholly on this line.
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
	for _, guard := range c.guards {
		if !slices.Contains(c.line.dependencies, guard) {
			c.line.dependencies = append(c.line.dependencies, guard)
		}
	}
}

// readSeparator starts a document as soon as a line begins with "---", since a branch may follow.
func (c *cursor) readSeparator() {
	rest, separates := strings.CutPrefix(c.line.renderedText, "---")
	if !separates {
		return
	}
	c.startDocument()
	c.line.renderedText = strings.TrimLeft(rest, " ")
	c.line.knownText = strings.TrimLeft(strings.TrimPrefix(c.line.knownText, "---"), " ")
	c.line.untakenParents = nil
	if c.line.renderedText == "" && len(c.line.leadingUnknowns) == 0 {
		c.line = pendingLine{}
	}
}
