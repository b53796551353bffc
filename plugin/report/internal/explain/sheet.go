package explain

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// pageSection is a titled part of a pool's page.
type pageSection struct {
	// title is painted already, and empty for the head of the page.
	title string
	// lead is a sentence on the line of the title, whose width on the screen is titleWidth.
	lead       string
	titleWidth int
	entries    []paragraph
	// keep is its importance: the section with the lowest gives way first.
	keep int
	// omitted counts the entries that gave way.
	omitted int
}

func (x pageSection) heading(s display.Style) string {
	if x.lead == "" {
		return x.title
	}

	indent := strings.Repeat(" ", x.titleWidth+2)
	return x.title + "  " + strings.TrimPrefix(s.Wrap(display.Clean(x.lead), indent, indent), indent)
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
func sheet(s display.Style, sections []pageSection, lines int) string {
	sections = slices.DeleteFunc(sections, func(x pageSection) bool { return x.title != "" && len(x.entries) == 0 })
	for !s.Wide && sheetHeight(s, sections) > lines {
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
	p := &display.Page{Style: s}
	for _, x := range sections {
		p.Gap()
		indent := ""
		if x.title != "" {
			indent = "  "
			p.Line(x.heading(s))
		}
		for _, e := range x.entries {
			p.Line(paragraphText(s, e, indent))
		}
		if x.omitted > 0 {
			p.Line(indent + s.Faint("and "+display.Thousands(x.omitted)+" more; -o wide shows all"))
		}
	}
	return p.String()
}

// onScreen is the style with the width at which a terminal folds the text.
func onScreen(s display.Style) display.Style {
	s.Width = min(cmp.Or(s.Width, display.MaxWidth), display.MaxWidth)
	return s
}

func sheetHeight(s display.Style, sections []pageSection) int {
	n := len(sections) - 1
	for _, x := range sections {
		if x.title != "" {
			n += 1 + strings.Count(x.heading(onScreen(s)), "\n")
		}
		n += min(x.omitted, 1)
		for _, e := range x.entries {
			n += 1 + strings.Count(paragraphText(onScreen(s), e, "  "), "\n")
		}
	}
	return n
}

func paragraphText(s display.Style, e paragraph, indent string) string {
	first := indent + strings.Repeat(" ", e.labelWidth)
	text := display.Clean(e.text)
	hanging := indent + indent
	if !s.Wide {
		room := e.lines*onScreen(s).Width - e.labelWidth
		for room > 0 && strings.Count(onScreen(s).Wrap(text, first, hanging), "\n") >= e.lines {
			text = display.WithoutMiddle(display.Clean(e.text), room)
			room -= 8
		}
		text = display.WithoutMiddle(text, e.lines*onScreen(s).Width) // a long word is not wrapped
	}
	return strings.TrimRight(indent+e.label+strings.TrimPrefix(s.Wrap(text, first, hanging), first), " ")
}
