package report

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
)

// pageSection is a titled part of a pool's page.
type pageSection struct {
	// title is painted already, and empty for the head of the page.
	title   string
	entries []paragraph
	// keep is its importance: the section with the lowest gives way first.
	keep int
	// omitted counts the entries that gave way.
	omitted int
}

// paragraph is an entry of a section.
type paragraph struct {
	// label is painted already, and labelWidth is its width on the screen.
	label      string
	labelWidth int
	text       string
	// lines is how many the text may take without -o wide.
	lines int
}

// plainParagraphs makes entries without labels.
func plainParagraphs(lines int, texts ...string) []paragraph {
	return lists.Map(texts, func(text string) paragraph { return paragraph{text: text, lines: lines} })
}

// sheet lays out sections in at most so many lines of a screen. With -o wide, all is shown.
func (s Style) sheet(sections []pageSection, lines int) string {
	sections = slices.DeleteFunc(sections, func(x pageSection) bool { return x.title != "" && len(x.entries) == 0 })
	for !s.Wide && s.height(sections) > lines {
		weakest := -1
		for i, x := range sections {
			if len(x.entries) > 1 && (weakest < 0 || x.keep < sections[weakest].keep) {
				weakest = i
			}
		}
		if weakest < 0 {
			break
		}
		x := &sections[weakest]
		x.entries = x.entries[:len(x.entries)-1]
		x.omitted++
	}
	p := &page{Style: s}
	for _, x := range sections {
		p.gap()
		indent := ""
		if x.title != "" {
			indent = "  "
			p.line(x.title)
		}
		for _, e := range x.entries {
			p.line(s.paragraph(e, indent))
		}
		if x.omitted > 0 {
			p.line(indent + s.Faint("and "+thousands(x.omitted)+" more; -o wide shows all"))
		}
	}
	return p.String()
}

// screen is the style with the width at which a terminal folds the text.
func (s Style) screen() Style {
	s.Width = min(cmp.Or(s.Width, maxWidth), maxWidth)
	return s
}

func (s Style) height(sections []pageSection) int {
	n := len(sections) - 1
	for _, x := range sections {
		if x.title != "" {
			n++
		}
		n += min(x.omitted, 1)
		for _, e := range x.entries {
			n += 1 + strings.Count(s.screen().paragraph(e, "  "), "\n")
		}
	}
	return n
}

func (s Style) paragraph(e paragraph, indent string) string {
	first := indent + strings.Repeat(" ", e.labelWidth)
	text := Clean(e.text)
	hanging := indent + indent
	if !s.Wide {
		room := e.lines*s.screen().Width - e.labelWidth
		for room > 0 && strings.Count(s.screen().Wrap(text, first, hanging), "\n") >= e.lines {
			text = withoutMiddle(Clean(e.text), room)
			room -= 8
		}
		text = withoutMiddle(text, e.lines*s.screen().Width) // a long word is not wrapped
	}
	return strings.TrimRight(indent+e.label+strings.TrimPrefix(s.Wrap(text, first, hanging), first), " ")
}

// withoutMiddle shortens a text to so many characters. A wrapped error has its root at the end.
func withoutMiddle(text string, most int) string {
	const gap = " ... "
	runes := []rune(text)
	if len(runes) <= most || most <= len(gap) {
		return text
	}
	tail := (most - len(gap)) / 2
	return string(runes[:most-len(gap)-tail]) + gap + string(runes[len(runes)-tail:])
}

// withoutEnd shortens a text to so many characters.
func withoutEnd(text string, most int) string {
	const gap = "..."
	runes := []rune(text)
	if len(runes) <= most {
		return text
	}
	return string(runes[:most-len(gap)]) + gap
}
