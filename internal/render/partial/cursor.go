package partial

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// cursor splits a text into documents, and finds the field of each line by its indentation.
// A YAML parser cannot do that, since the branches that are not taken are in the text too.
// Each of those is read by a copy of the cursor.
type cursor struct {
	drafts *[]*draft
	draft  *draft
	// absent is true for a copy.
	absent bool
	guards []mark
	levels []level
	// rivals are keys and items of branches that are not taken, below which the next line may be.
	rivals []rival
	// lines counts those that have ended.
	lines int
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
	guards []mark
}

type pendingLine struct {
	line
	// own is true once this cursor has written something that counts.
	own bool
	// inItem is true if the line began a list item before the branch that is not taken.
	inItem bool
	// structural are the holes that may be any fields at this indentation.
	structural []mark
	leaves     []leaf
	leafLayout string
	// firstGuards and lastGuards are the conditions of its first and last text.
	firstGuards, lastGuards []mark
	// seams are the ends of branches that matter if more text follows on the line.
	seams []mark
	// rivals count from the next line on.
	rivals []rival
	// taken is the branch that the line ends with, if that is all on this line.
	taken takenBranch
}

// takenBranch is a branch that the stand-ins take, with the line as it was before.
type takenBranch struct{ id, before string }

func documents(t Text) []Document {
	if text, ok := largeKnownText(t); ok {
		return []Document{{Text: text}}
	}
	var drafts []*draft
	c := &cursor{drafts: &drafts}
	c.startDocument()
	c.read(t)
	if c.line.shown != "" || c.line.own {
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

// largeKnownText joins an output without any hole or branch. Nothing in it is uncertain, so nobody
// asks for its fields, and it can stay in one piece.
func largeKnownText(t Text) (text string, ok bool) {
	size := 0
	for _, p := range t {
		if p.kind != literal || p.invented || p.encoded != nil {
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
	c.draft, c.levels, c.rivals, c.inBlock = new(draft), []level{{indent: -1}}, nil, false
	*c.drafts = append(*c.drafts, c.draft)
}

// read takes the pieces up to the end of the current branch, and returns those after it.
func (c *cursor) read(t Text) Text {
	for len(t) > 0 {
		p := t[0]
		switch t = t[1:]; p.kind {
		case closing:
			return t
		case opening:
			t = c.readBranch(p, t)
		default:
			c.write(p)
		}
	}
	return nil
}

func (c *cursor) readBranch(p piece, t Text) Text {
	// What a chart writes when it finds nothing, such as "N/A", is a stand-in too.
	standIn := !p.absent && !c.absent && p.causes.Has(Encrypted|Lookup)
	guard := mark{role: guardMark, id: p.id, layout: p.layout, causes: p.causes, standIn: standIn}
	if p.absent {
		return c.readAbsent(guard, t)
	}
	outer, before, lines := c.guards, c.line.shown, c.lines
	c.guards = append(slices.Clip(outer), guard)
	c.line.seams = append(c.line.seams, c.openingSeam(guard)...)
	t = c.read(t)
	c.guards = outer
	c.line.seams = append(c.line.seams, c.closingSeam(guard, before, c.line.shown, lines == c.lines)...)
	if lines == c.lines {
		c.line.taken = takenBranch{p.id, before}
	}
	return t
}

func (c *cursor) readAbsent(guard mark, t Text) Text {
	other := *c
	other.absent, other.guards = true, append(slices.Clip(c.guards), guard)
	other.levels, other.rivals = slices.Clone(c.levels), slices.Clone(c.rivals)
	other.line.own, other.line.structural, other.line.leaves = false, nil, nil
	other.line.marks, other.line.rivals = slices.Clone(c.line.marks), slices.Clone(c.line.rivals)
	other.line.seams = slices.Concat(c.line.seams, c.openingSeam(guard))
	other.line.inItem = c.line.inItem || !c.absent && strings.HasPrefix(strings.TrimLeft(c.line.shown, " "), "- ")
	if excludes(c.line.taken.id, guard.id) {
		other.line.shown = c.line.taken.before
	}
	before := other.line.shown
	t = other.read(t)
	c.line.seams = append(c.line.seams, c.closingSeam(guard, before, other.line.shown, other.lines == c.lines)...)
	other.endLine()
	// What follows a separator at the end of the branch is another document than what preceded it.
	if other.draft != c.draft && !c.draft.present && strings.TrimSpace(c.line.shown) == "" {
		c.startDocument()
	}
	c.addRivals(other.openLevels(guard))
	return t
}

func (c *cursor) write(p piece) {
	text := strings.ReplaceAll(p.text, noValue, "")
	atStart := strings.Trim(c.line.shown, " -") == ""
	if p.invented && strings.TrimSpace(text) == "" && !atStart {
		text = filler
	}
	if p.kind == hole && p.encoded == nil && c.line.shown == "" && strings.TrimSpace(text) == "" {
		c.draft.mayContinue = true
	}
	if p.encoded != nil && p.encoded.leaves != nil && strings.TrimSpace(c.line.shown) == "" && !c.withinBlock(len(c.line.shown)) {
		c.line.leaves, p.kind = append(c.line.leaves, p.encoded.leaves...), literal
		c.line.leafLayout += p.layout
	}
	m := mark{id: p.id, layout: p.layout, causes: p.causes, standIn: !c.absent && (p.invented || p.causes.Has(Encrypted|Lookup))}
	segments := strings.Split(text, "\n")
	for i, segment := range segments {
		if i > 0 {
			c.endLine()
		}
		blank := strings.TrimSpace(segment) == ""
		if p.kind == literal {
			c.line.text += segment
		} else if !blank || i == len(segments)-1 {
			if atStart || i > 0 {
				c.line.structural = append(c.line.structural, m)
			}
			c.line.text, c.line.marks, blank = c.line.text+"\x00", append(c.line.marks, m), false
		}
		if !blank {
			c.crossSeams(segment)
			c.claimLine()
		}
		c.line.shown += segment
		if segment != "" {
			c.line.taken = takenBranch{}
		}
		c.readSeparator()
	}
}

// readSeparator starts a document as soon as a line begins with "---", since a branch may follow.
func (c *cursor) readSeparator() {
	rest, separates := strings.CutPrefix(c.line.shown, "---")
	if !separates {
		return
	}
	c.startDocument()
	c.line.shown, c.line.text = strings.TrimLeft(rest, " "), strings.TrimLeft(strings.TrimPrefix(c.line.text, "---"), " ")
	c.line.rivals = nil
	if c.line.shown == "" && len(c.line.structural) == 0 {
		c.line = pendingLine{}
	}
}

// claimLine makes the current line depend on the conditions around the cursor.
func (c *cursor) claimLine() {
	if strings.TrimSpace(c.line.shown) == "" {
		c.line.firstGuards = c.guards
	}
	c.line.own, c.line.lastGuards = true, c.guards
	for _, guard := range c.guards {
		if !slices.Contains(c.line.marks, guard) {
			c.line.marks = append(c.line.marks, guard)
		}
	}
}

func (c *cursor) endLine() {
	if c.inBlock && strings.TrimSpace(c.line.shown) == "" && len(c.guards) > 0 {
		c.claimLine() // a blank line is content there
	}
	if c.inBlock && c.withinBlock(indentOf(c.line.shown)) {
		c.crossInlineSeams()
	}
	l := c.line
	c.line, l.absent = pendingLine{}, c.absent
	c.lines++
	if !c.absent {
		c.draft.text.WriteString(l.shown + "\n")
	}
	content := strings.TrimLeft(l.shown, " ")
	indent, blank := len(l.shown)-len(content), strings.TrimSpace(content) == ""
	inBlock := c.inBlock && blank || c.withinBlock(indent)
	defer func() { c.rivals = append(c.rivals, l.rivals...) }()
	l.isText = inBlock
	var parent []string
	switch {
	case inBlock && blank && !l.own: // its position among the other lines counts
		c.draft.lines = append(c.draft.lines, line{path: untilAbsentItem(c.pathAbove(maxIndent)), blank: true, absent: c.absent})
		return
	case inBlock && blank && len(l.structural) > 0 && !c.withinBlock(indent):
		l.path = c.pathAbove(indent)
	case inBlock:
		l.path = c.pathAbove(maxIndent)
	case blank && len(l.structural) == 0, strings.HasPrefix(content, "#") && len(l.structural) == 0:
		return
	case blank, strings.HasPrefix(content, "#"):
		l.path = c.pathAbove(indent)
	default:
		parent = c.enter(indent, content, l.own && c.absent && !l.inItem, l.firstGuards)
		c.dropRivals(indent, isItem(content))
		l.path = c.pathAbove(maxIndent)
		l.opensPath = len(l.path) > len(parent)
		c.draft.present = c.draft.present || !c.absent
	}
	if l.own {
		l.marks = append(l.marks, c.listPosition(l, indent)...)
		c.record(l, parent, !inBlock && !blank)
		c.recordMisplaced(l, indent)
	}
}

func indentOf(text string) int { return len(text) - len(strings.TrimLeft(text, " ")) }

func (c *cursor) withinBlock(indent int) bool {
	return c.inBlock && indent > c.levels[len(c.levels)-1].indent
}

// maxIndent is deeper than any line.
const maxIndent = 1 << 24

func (c *cursor) record(l pendingLine, parent []string, startsField bool) {
	guards := slices.DeleteFunc(slices.Clone(l.marks), func(m mark) bool { return m.role != guardMark })
	add := func(path []string, marks ...mark) {
		c.draft.lines = append(c.draft.lines, line{path: untilAbsentItem(path), fullPath: path, marks: slices.Concat(guards, marks), absent: l.absent})
	}
	l.path, l.fullPath = untilAbsentItem(l.path), l.path
	c.draft.lines = append(c.draft.lines, l.line)
	if startsField && len(l.structural) > 0 {
		add(parent, l.structural...)
	}
	for _, leaf := range l.leaves {
		standIn := !l.absent && (leaf.invented || leaf.causes.Has(Encrypted|Lookup))
		add(slices.Concat(parent, leaf.path), mark{id: hash(append([]string{leaf.id}, leaf.path...)...), layout: l.leafLayout, causes: leaf.causes, standIn: standIn})
	}
}

// absentItem is the index of a list item in a branch that is not taken.
const absentItem = "-"

// untilAbsentItem cuts a path after such an item. Those of one list are one field, which
// keeps their order in its token.
func untilAbsentItem(path []string) []string {
	if i := slices.Index(path, absentItem); i >= 0 {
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

// enter moves to the field that a line starts. It returns the path of the map or list that
// holds it.
func (c *cursor) enter(indent int, content string, absent bool, guards []mark) (parent []string) {
	content = strings.TrimRight(content, " \t\r")
	startsItem := isItem(content)
	for !c.levels[len(c.levels)-1].encloses(indent, startsItem) {
		c.levels = c.levels[:len(c.levels)-1]
	}
	parent = c.pathAbove(maxIndent)
	for isItem(content) {
		list := &c.levels[len(c.levels)-1]
		key := absentItem
		if !absent {
			key, list.items = strconv.Itoa(list.items), list.items+1
		}
		c.levels = append(c.levels, level{indent: indent, key: key, isItem: true, guards: guards})
		rest := strings.TrimLeft(content[1:], " ")
		indent, content = indent+len(content)-len(rest), rest
	}
	if key, value, ok := cutKey(content); ok {
		c.levels, content = append(c.levels, level{indent: indent, key: key, guards: guards}), value
	}
	c.inBlock = textStart.MatchString(content)
	return parent
}

// textStart matches a value whose text goes on in the next line: a block scalar, or an open quote.
var textStart = regexp.MustCompile(`^(?:[&!]\S*\s+)*(?:[|>]|"(?:[^"\\]|\\.)*\\?$|'(?:[^']|'')*$)`)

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
