package partial

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// cursor splits template output into YAML documents, and finds the field of each line by its
// indentation, so that each field can be traced to the unknown inputs that shape it (its dependencies).
//
// The output is a sequence of pieces: literal text, unknown values, and the starts and ends of
// branches. An unknown value is printed as a stand-in, a made-up concrete value. The branches that the
// stand-ins do not take are included too, which rules out a YAML parser. A copy of the cursor reads
// each untaken branch.
type cursor struct {
	drafts *[]*documentDraft
	draft  *documentDraft
	// notTaken is true for a copy that reads an untaken branch. guards are the conditions of the
	// enclosing branches.
	notTaken bool
	guards   []dependency
	levels   []level
	// untakenParents are keys and list items of untaken branches that may enclose the next line.
	untakenParents []untakenParent
	lineCount      int
	// inBlock is true while lines belong to a block scalar, or to a quoted one that is not closed.
	inBlock bool
	line    pendingLine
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

// pendingLine is the line that is being read.
type pendingLine struct {
	line
	hasContent bool
	// inItem is true if the line began a list item before the untaken branch.
	inItem bool
	// leadingUnknowns are unknown values at the start of the line, which may expand to any fields.
	leadingUnknowns []dependency
	// unknownLeaves are the unknown parts of a map that toYaml wrote at this line.
	unknownLeaves []leaf
	leafLayout    string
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

func splitDocuments(t Text) []Document {
	if text, ok := largeKnownText(t); ok {
		return []Document{{Text: text}}
	}
	var drafts []*documentDraft
	c := &cursor{drafts: &drafts}
	c.startDocument()
	c.read(t)
	if c.line.renderedText != "" || c.line.hasContent {
		c.endLine()
	}
	var out []Document
	for _, d := range drafts {
		if len(d.lines) > 0 {
			out = append(out, d.document())
		}
	}
	return out
}

// largeText is a size that CRDs reach.
const largeText = 16 << 10

// largeKnownText returns a large output without unknown values or branches as one string. Such an
// output needs no tracking of fields, nor splitting.
func largeKnownText(t Text) (text string, ok bool) {
	size := 0
	for _, p := range t {
		if p.kind != literalPiece || p.arbitraryStandIn || p.encoded != nil {
			return "", false
		}
		size += len(p.text)
	}
	if size < largeText || !shortcut.Allowed() {
		return "", false
	}
	var joined strings.Builder
	joined.Grow(size)
	for _, p := range t {
		joined.WriteString(strings.ReplaceAll(p.text, noValue, ""))
	}
	return joined.String(), true
}

func (c *cursor) startDocument() {
	c.draft = new(documentDraft)
	c.levels = []level{{indent: -1}}
	c.untakenParents = nil
	c.inBlock = false
	*c.drafts = append(*c.drafts, c.draft)
}

// read takes the pieces up to the end of the current branch, and returns those after it.
func (c *cursor) read(t Text) Text {
	for len(t) > 0 {
		p := t[0]
		t = t[1:]
		switch p.kind {
		case branchEnd:
			return t
		case branchStart:
			t = c.readBranch(p, t)
		default:
			c.write(p)
		}
	}
	return nil
}

// readBranch reads the branch that p starts, with its condition as a guard, and returns the pieces after
// it.
func (c *cursor) readBranch(p piece, t Text) Text {
	// What a chart writes when `lookup` finds nothing, such as "N/A", is a stand-in too.
	standIn := !p.notTaken && !c.notTaken && p.causes.Has(Encrypted|Lookup)
	guard := dependency{role: guardRole, id: p.id, layout: p.layout, causes: p.causes, standIn: standIn}
	if p.notTaken {
		return c.readUntakenBranch(guard, t)
	}
	outer, before, lines := c.guards, c.line.renderedText, c.lineCount
	c.guards = append(slices.Clip(outer), guard)
	c.line.boundaries = append(c.line.boundaries, c.openingBoundary(guard)...)
	t = c.read(t)
	c.guards = outer
	c.line.boundaries = append(c.line.boundaries, c.closingBoundary(guard, before, c.line.renderedText, lines == c.lineCount)...)
	if lines == c.lineCount {
		c.line.lastTakenBranch = takenBranch{p.id, before}
	}
	return t
}

// readUntakenBranch reads a branch with a copy of the cursor, and returns the pieces after it.
func (c *cursor) readUntakenBranch(guard dependency, t Text) Text {
	copied := *c
	copied.notTaken = true
	copied.guards = append(slices.Clip(c.guards), guard)
	copied.levels, copied.untakenParents = slices.Clone(c.levels), slices.Clone(c.untakenParents)
	copied.line.hasContent, copied.line.leadingUnknowns, copied.line.unknownLeaves = false, nil, nil
	copied.line.dependencies, copied.line.untakenParents = slices.Clone(c.line.dependencies), slices.Clone(c.line.untakenParents)
	copied.line.boundaries = slices.Concat(c.line.boundaries, c.openingBoundary(guard))
	copied.line.inItem = c.line.inItem || !c.notTaken && strings.HasPrefix(strings.TrimLeft(c.line.renderedText, " "), "- ")
	// An `else` continues the line as it was before its `if`.
	if areOpposite(c.line.lastTakenBranch.id, guard.id) {
		copied.line.renderedText = c.line.lastTakenBranch.before
	}

	before := copied.line.renderedText
	t = copied.read(t)
	c.line.boundaries = append(c.line.boundaries, c.closingBoundary(guard, before, copied.line.renderedText, copied.lineCount == c.lineCount)...)
	copied.endLine()
	// If the branch ends with "---", the text after it belongs to a new document.
	if copied.draft != c.draft && !c.draft.hasContent && strings.TrimSpace(c.line.renderedText) == "" {
		c.startDocument()
	}
	c.addUntakenParents(copied.parentsLeftOpen(guard))
	return t
}

// write adds literal text or an unknown value to the current line. renderedText gets the stand-in of an
// unknown value, and knownText gets a NUL in its place.
func (c *cursor) write(p piece) {
	text := strings.ReplaceAll(p.text, noValue, "")
	atStart := strings.Trim(c.line.renderedText, " -") == ""
	if p.arbitraryStandIn && strings.TrimSpace(text) == "" && !atStart {
		text = fillerText
	}
	// An unknown value with an empty stand-in at the start of a line may really print whole documents.
	if p.kind == unknownPiece && p.encoded == nil && c.line.renderedText == "" && strings.TrimSpace(text) == "" {
		c.draft.mayAddDocuments = true
	}
	// A map from toYaml counts as known text, and only its unknown leaves become dependencies.
	if p.encoded != nil && p.encoded.leaves != nil && strings.TrimSpace(c.line.renderedText) == "" && !c.withinBlock(len(c.line.renderedText)) {
		c.line.unknownLeaves = append(c.line.unknownLeaves, p.encoded.leaves...)
		p.kind = literalPiece
		c.line.leafLayout += p.layout
	}

	dep := dependency{id: p.id, layout: p.layout, causes: p.causes, standIn: !c.notTaken && (p.arbitraryStandIn || p.causes.Has(Encrypted|Lookup))}
	segments := strings.Split(text, "\n")
	for i, segment := range segments {
		if i > 0 {
			c.endLine()
		}
		blank := strings.TrimSpace(segment) == ""
		if p.kind == literalPiece {
			c.line.knownText += segment
		} else if !blank || i == len(segments)-1 {
			if atStart || i > 0 {
				c.line.leadingUnknowns = append(c.line.leadingUnknowns, dep)
			}
			c.line.knownText += "\x00"
			c.line.dependencies = append(c.line.dependencies, dep)
			blank = false
		}
		if !blank {
			c.applyBoundaries(segment)
			c.addGuardsToLine()
		}
		c.line.renderedText += segment
		if segment != "" {
			c.line.lastTakenBranch = takenBranch{}
		}
		c.readSeparator()
	}
}

// readSeparator starts a document as soon as a line begins with "---", since a branch may follow.
func (c *cursor) readSeparator() {
	rest, separates := strings.CutPrefix(c.line.renderedText, "---")
	if !separates {
		return
	}
	c.startDocument()
	c.line.renderedText, c.line.knownText = strings.TrimLeft(rest, " "), strings.TrimLeft(strings.TrimPrefix(c.line.knownText, "---"), " ")
	c.line.untakenParents = nil
	if c.line.renderedText == "" && len(c.line.leadingUnknowns) == 0 {
		c.line = pendingLine{}
	}
}

func (c *cursor) addGuardsToLine() {
	if strings.TrimSpace(c.line.renderedText) == "" {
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

// endLine finds the field that the finished line belongs to, and adds the line to the document.
func (c *cursor) endLine() {
	if c.inBlock && strings.TrimSpace(c.line.renderedText) == "" && len(c.guards) > 0 {
		c.addGuardsToLine() // a blank line is content there
	}
	if c.inBlock && c.withinBlock(indentOf(c.line.renderedText)) {
		c.applyInlineBoundaries()
	}
	l := c.line
	l.notTaken = c.notTaken
	c.line = pendingLine{}
	c.lineCount++
	if !c.notTaken {
		c.draft.text.WriteString(l.renderedText + "\n")
	}

	content := strings.TrimLeft(l.renderedText, " ")
	indent, blank := len(l.renderedText)-len(content), strings.TrimSpace(content) == ""
	inBlock := c.inBlock && blank || c.withinBlock(indent)
	defer func() { c.untakenParents = append(c.untakenParents, l.untakenParents...) }()
	l.inMultilineScalar = inBlock

	var parent []string
	switch {
	case inBlock && blank && !l.hasContent: // its position among the other lines counts
		c.draft.lines = append(c.draft.lines, line{path: cutAtUntakenItem(c.pathAbove(maxIndent)), blank: true, notTaken: c.notTaken})
		return
	case inBlock && blank && len(l.leadingUnknowns) > 0 && !c.withinBlock(indent): // an unknown value after the block
		l.path = c.pathAbove(indent)
	case inBlock:
		l.path = c.pathAbove(maxIndent)
	case blank && len(l.leadingUnknowns) == 0, strings.HasPrefix(content, "#") && len(l.leadingUnknowns) == 0:
		return
	case blank, strings.HasPrefix(content, "#"): // only an unknown value may add fields here
		l.path = c.pathAbove(indent)
	default:
		isUntakenItem := l.hasContent && c.notTaken && !l.inItem
		parent = c.enterField(indent, content, isUntakenItem, l.firstGuards)
		c.closeUntakenParents(indent, isItem(content))
		l.path = c.pathAbove(maxIndent)
		l.opensPath = len(l.path) > len(parent)
		c.draft.hasContent = c.draft.hasContent || !c.notTaken
	}
	if l.hasContent {
		l.dependencies = append(l.dependencies, c.listPosition(l, indent)...)
		c.recordLine(l, parent, !inBlock && !blank)
		c.recordUncertainParent(l, indent)
	}
}

func indentOf(text string) int { return len(text) - len(strings.TrimLeft(text, " ")) }

func (c *cursor) withinBlock(indent int) bool {
	return c.inBlock && indent > c.levels[len(c.levels)-1].indent
}

// maxIndent is deeper than any line.
const maxIndent = 1 << 24

// recordLine adds a line to the document. Unknown values that may expand to further fields are also
// recorded for the fields that they may affect.
func (c *cursor) recordLine(l pendingLine, parent []string, startsField bool) {
	guards := slices.DeleteFunc(slices.Clone(l.dependencies), func(dep dependency) bool { return dep.role != guardRole })
	add := func(path []string, extra ...dependency) {
		c.draft.lines = append(c.draft.lines, line{path: cutAtUntakenItem(path), fullPath: path, dependencies: slices.Concat(guards, extra), notTaken: l.notTaken})
	}
	l.fullPath = l.path
	l.path = cutAtUntakenItem(l.path)
	c.draft.lines = append(c.draft.lines, l.line)
	if startsField && len(l.leadingUnknowns) > 0 {
		add(parent, l.leadingUnknowns...)
	}
	for _, leaf := range l.unknownLeaves {
		standIn := !l.notTaken && (leaf.arbitraryStandIn || leaf.causes.Has(Encrypted|Lookup))
		add(slices.Concat(parent, leaf.path), dependency{id: hash(append([]string{leaf.id}, leaf.path...)...), layout: l.leafLayout, causes: leaf.causes, standIn: standIn})
	}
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

// pathAbove is the path of the levels that enclose a line with an indentation.
func (c *cursor) pathAbove(indent int) (path []string) {
	for _, l := range c.levels[1:] {
		if l.indent < indent {
			path = append(path, l.key)
		}
	}
	return path
}

// enterField moves to the field that a line starts, and returns the path of its parent map or list.
func (c *cursor) enterField(indent int, content string, notTaken bool, guards []dependency) (parent []string) {
	content = strings.TrimRight(content, " \t\r")
	startsItem := isItem(content)
	for !c.levels[len(c.levels)-1].encloses(indent, startsItem) {
		c.levels = c.levels[:len(c.levels)-1]
	}
	parent = c.pathAbove(maxIndent)
	for isItem(content) {
		list := &c.levels[len(c.levels)-1]
		key := untakenItem
		if !notTaken {
			key, list.items = strconv.Itoa(list.items), list.items+1
		}
		c.levels = append(c.levels, level{indent: indent, key: key, isItem: true, guards: guards})
		rest := strings.TrimLeft(content[1:], " ")
		indent, content = indent+len(content)-len(rest), rest
	}
	if key, value, ok := cutKey(content); ok {
		c.levels, content = append(c.levels, level{indent: indent, key: key, guards: guards}), value
	}
	c.inBlock = multilineScalarStart.MatchString(content)
	return parent
}

// multilineScalarStart matches a value whose text goes on in the next line: a block scalar, or an open quote.
var multilineScalarStart = regexp.MustCompile(`^(?:[&!]\S*\s+)*(?:[|>]|"(?:[^"\\]|\\.)*\\?$|'(?:[^']|'')*$)`)

func isItem(content string) bool { return content == "-" || strings.HasPrefix(content, "- ") }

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
