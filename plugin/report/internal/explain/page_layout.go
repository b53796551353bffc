package explain

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/said"
)

// layOutPage returns the page of a pool as text. The answer is at its top, so the page is shortened until it
// fits on one screen. With -o wide, nothing is shortened.
func layOutPage(s display.Style, sections []pageSection) string {
	sections = slices.DeleteFunc(sections, func(section pageSection) bool { return section.title != "" && len(section.entries) == 0 })
	if len(sections) > 1 && sections[0].joinsNext {
		sections[1].joinsPrevious = true
	}
	if !s.Wide {
		for i, section := range sections {
			sections[i].entries = lists.Map(section.entries, paragraph.withShortSeparators)
		}
		fitToPage(s, sections)
	}

	p := &display.Page{Style: s}
	for _, section := range sections {
		if !section.joinsPrevious {
			p.BlankLine()
		}
		indent := section.indent()
		if section.title != "" {
			p.Line(section.heading(s))
		}
		for _, e := range section.entries {
			p.Line(paragraphText(s, e, indent))
		}
		if section.omitted > 0 {
			for _, line := range section.omittedLines(s) {
				p.Line(indent + s.Faint(strings.TrimPrefix(line, indent)))
			}
		}
	}
	return p.String()
}

// pageSection is a titled part of a pool's page.
type pageSection struct {
	// title may contain color codes. It is empty for the head of the page.
	title string
	// leadSentence is a sentence on the line of the title, whose width on the screen is titleWidth.
	leadSentence string
	titleWidth   int
	entries      []paragraph
	// joinsPrevious is true if no blank line comes before the section. joinsNext is the same for after the head.
	joinsPrevious, joinsNext bool
	// priority decides which section loses entries first if the page is too long: the lowest.
	priority int
	// omitted counts the entries that were dropped.
	omitted int
	// omittedFindings are the findings among them, which the summary counts all the same.
	omittedFindings []*model.Finding
}

// The priorities of the sections of a page, lowest first. The lowest is shortened first.
const (
	priorityPayload = iota
	priorityNext
	priorityEdits
	prioritySecrets
	priorityFindings
	priorityAdvice
	priorityCause
	priorityHead
)

func newSection(s display.Style, title string, priority int, entries []paragraph) pageSection {
	return pageSection{title: s.Cyan(title), titleWidth: len(title), entries: entries, priority: priority}
}

func (section *pageSection) heading(s display.Style) string {
	if section.leadSentence == "" {
		return section.title
	}

	indent := strings.Repeat(" ", section.titleWidth+2)
	return section.title + "  " + strings.TrimPrefix(s.Wrap(display.Clean(section.leadSentence), indent, indent), indent)
}

func (section *pageSection) indent() string {
	if section.title == "" {
		return ""
	}
	return "  "
}

func (section *pageSection) omittedLines(s display.Style) []string {
	more := display.JoinNonEmpty(": ", display.Thousands(section.omitted)+" more", said.Counts(section.omittedFindings))
	return strings.Split(s.Wrap("and "+more+"; -o wide shows all", section.indent(), section.indent()), "\n")
}

// pageLines is the height that a pool's page should not exceed.
const pageLines = 40

// fitToPage shortens the sections until they fit into pageLines. It first cuts long quotes, and then
// drops whole entries. Both begin at the section with the lowest priority.
func fitToPage(s display.Style, sections []pageSection) {
	tooLong := func() bool { return pageHeight(s, sections) > pageLines }
	if !tooLong() {
		return
	}

	var byPriority []*pageSection
	for i := range sections {
		if sections[i].title != "" { // the head and the footer stay whole
			byPriority = append(byPriority, &sections[i])
		}
	}
	slices.SortStableFunc(byPriority, func(a, b *pageSection) int { return cmp.Compare(a.priority, b.priority) })

	for _, section := range byPriority {
		section.keepFirst(pageLines) // more can never fit, and measuring them is slow
		for i, e := range slices.Backward(section.entries) {
			if e.shortLength > 0 && tooLong() {
				section.entries[i].text = e.shortText()
			}
		}
	}

	// Entries are dropped in rounds, so that one long list does not empty all sections of lower priority.
	for _, minEntries := range []int{6, 3, 1} {
		for _, section := range byPriority {
			for len(section.entries) > minEntries && tooLong() {
				section.keepFirst(len(section.entries) - 1)
			}
		}
	}
}

func (section *pageSection) keepFirst(n int) {
	if n < len(section.entries) {
		section.omitted += len(section.entries) - n
		for _, e := range section.entries[n:] {
			if e.finding != nil {
				section.omittedFindings = append(section.omittedFindings, e.finding)
			}
		}
		section.entries = section.entries[:n]
	}
}

// withScreenWidth sets the width at which lines are counted, even if the output is not a terminal.
func withScreenWidth(s display.Style) display.Style {
	s.Width = min(cmp.Or(s.Width, display.MaxWidth), display.MaxWidth)
	return s
}

// pageHeight counts the lines that the sections take on a screen, which also breaks a word that is wider
// than itself.
func pageHeight(s display.Style, sections []pageSection) int {
	s = withScreenWidth(s)
	n := len(sections) - 1 // the blank lines between them
	for _, section := range sections {
		if section.joinsPrevious {
			n--
		}
		if section.title != "" {
			n += 1 + strings.Count(section.heading(s), "\n")
		}
		if section.omitted > 0 {
			n += len(section.omittedLines(s))
		}
		for _, e := range section.entries {
			wrapped := 1 + strings.Count(paragraphText(s, e, section.indent()), "\n")
			n += max(wrapped, utf8.RuneCountInString(e.text)/s.Width)
		}
	}
	return n
}
