package explain

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// layOutPage returns the page of a pool as text. The answer is at its top, so a long page is shortened. With
// -o wide, nothing is shortened. below is the text that follows the page.
func layOutPage(s display.Style, sections []pageSection, below string) string {
	sections = slices.DeleteFunc(sections, pageSection.isEmpty)
	if !s.Wide {
		for i, section := range sections {
			sections[i].entries = lists.Map(section.entries, paragraph.withShortSeparators)
		}
		if slices.ContainsFunc(sections, func(section pageSection) bool { return section.hasSteps }) {
			sections = fitAroundSteps(s, sections, pageLines-screenRows(s, below))
		} else {
			fitToPage(s, sections, pageLines)
		}
	}

	p := &display.Page{Style: s}
	for _, section := range sections {
		p.BlankLine()
		for _, text := range section.texts(s) {
			p.Line(text)
		}
	}
	return p.String()
}

// pageSection is a titled part of a pool's page.
type pageSection struct {
	// title is empty for the head and the footer of the page.
	title string
	// leadSentence comes before the entries, and lastLines after them. Neither is ever cut or dropped.
	leadSentence string
	entries      []paragraph
	lastLines    []string
	// hasSteps is true if lastLines are numbered steps, which can take half of the page.
	hasSteps bool
	// shorterForms replace the section, one after another, to make room for such steps.
	shorterForms []pageSection
	// isHint is true for the footer, which only says what -o wide adds.
	isHint bool
	// machines is set if the section is their table, for the formats that have tables of their own.
	machines MachineTable
	// tags are the findings that the section stands in for.
	tags []*model.Finding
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

func newSection(title string, priority int, entries []paragraph) pageSection {
	return pageSection{title: title, entries: entries, priority: priority}
}

func (section pageSection) isEmpty() bool {
	return len(section.entries) == 0 && len(section.lastLines) == 0
}

const sectionIndent = "  "

// texts returns the heading and the paragraphs, wrapped and indented.
func (section pageSection) texts(s display.Style) []string {
	if section.title == "" {
		return lists.Map(section.entries, func(e paragraph) string { return paragraphText(s, e, "") })
	}

	texts := []string{s.Cyan(display.Clean(section.title))}
	if section.leadSentence != "" {
		texts = append(texts, paragraphText(s, paragraph{text: section.leadSentence}, sectionIndent))
	}
	for _, e := range section.entries {
		texts = append(texts, paragraphText(s, e, sectionIndent))
		if e.finding != nil {
			texts = append(texts, fixLines(s, e.finding)...)
		}
	}
	if section.omitted > 0 {
		more := display.JoinNonEmpty(": ", display.Thousands(section.omitted)+" more", findingCounts(section.omittedFindings))
		texts = append(texts, faintText(s, "and "+more+"; -o wide shows all", sectionIndent))
	}
	for _, line := range section.lastLines {
		if display.IsCommand(line) {
			texts = append(texts, sectionIndent+sectionIndent+display.Clean(line))
		} else {
			texts = append(texts, paragraphText(s, paragraph{text: line}, sectionIndent))
		}
	}
	return append(texts, lists.Distinct(lists.Map(section.tags, func(f *model.Finding) string {
		return sectionIndent + "[" + s.Severity(f.Severity) + " " + display.Clean(f.Rule) + "]"
	}))...)
}

// faintText wraps a text and paints it line by line, because terminals end colours at line breaks.
func faintText(s display.Style, text, indent string) string {
	lines := strings.Split(s.Wrap(text, indent, indent), "\n")
	return strings.Join(lists.Map(lines, s.Faint), "\n")
}

// pageLines is the height that a pool's page should not exceed. A blank line and the summary bring a report to 50.
const pageLines = 48

// fitToPage shortens the sections until they fit into maxLines. It first cuts long quotes, and then
// drops whole entries. Both begin at the section with the lowest priority.
func fitToPage(s display.Style, sections []pageSection, maxLines int) {
	tooLong := func() bool { return pageHeight(s, sections) > maxLines }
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

// fitAroundSteps is fitToPage for a page with numbered steps, which stay whole at any cost. The table of machines is
// shortened first. As a last resort, sections lose all their entries, or are left out.
func fitAroundSteps(s display.Style, sections []pageSection, maxLines int) []pageSection {
	tooLong := func() bool { return pageHeight(s, sections) > maxLines }
	for i, section := range sections {
		for _, shorter := range section.shorterForms {
			if tooLong() {
				sections[i] = shorter
			}
		}
	}

	leaveOut := func(titles ...string) {
		for _, title := range titles {
			if tooLong() {
				sections = slices.DeleteFunc(sections, func(section pageSection) bool { return section.title == title })
			}
		}
	}
	leaveOut(machinesTitle)
	fitToPage(s, sections, maxLines)
	if tooLong() {
		sections = slices.DeleteFunc(sections, func(section pageSection) bool { return section.isHint })
	}
	leaveOut(nextTitle, editsTitle)

	dropEntries := func(titles ...string) {
		for _, title := range titles {
			if i := slices.IndexFunc(sections, func(section pageSection) bool { return section.title == title }); i >= 0 && tooLong() {
				sections[i].keepFirst(0)
			}
		}
	}
	dropEntries(notesTitle, waitingTitle, findingsTitle, causeTitle)
	leaveOut(notesTitle, waitingTitle, guideTitle)
	dropEntries(adviceTitle)
	return sections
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

// pageHeight counts the lines that the sections take on a screen.
func pageHeight(s display.Style, sections []pageSection) int {
	s = withScreenWidth(s)
	s.Color = false
	n := len(sections) - 1 // the blank lines between them
	for _, section := range sections {
		for _, text := range section.texts(s) {
			n += screenRows(s, text+"\n")
		}
	}
	return n
}

// screenRows counts the lines that a text takes on a screen, which also breaks a word that is wider than itself.
func screenRows(s display.Style, text string) int {
	width := withScreenWidth(s).Width
	n := 0
	for line := range strings.Lines(text) {
		n += 1 + max(utf8.RuneCountInString(strings.TrimSuffix(line, "\n"))-1, 0)/width
	}
	return n
}
