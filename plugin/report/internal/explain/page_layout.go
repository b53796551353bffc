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
	// title may contain color codes. It is empty for the head of the page.
	title string
	// leadSentence is a sentence on the line of the title, whose width on the screen is titleWidth.
	leadSentence string
	titleWidth   int
	entries      []paragraph
	// priority decides which section loses entries first if the page is too long: the lowest.
	priority int
	// omitted counts the entries that were dropped.
	omitted int
}

func (x pageSection) heading(s display.Style) string {
	if x.leadSentence == "" {
		return x.title
	}

	indent := strings.Repeat(" ", x.titleWidth+2)
	return x.title + "  " + strings.TrimPrefix(s.Wrap(display.Clean(x.leadSentence), indent, indent), indent)
}

// paragraph is an entry of a section.
type paragraph struct {
	// label may contain color codes, so labelWidth gives its width on the screen.
	label      string
	labelWidth int
	text       string
	// maxLines limits the text, unless the style is wide.
	maxLines int
}

// plainParagraphs makes entries without labels.
func plainParagraphs(maxLines int, texts ...string) []paragraph {
	return lists.Map(texts, func(text string) paragraph { return paragraph{text: text, maxLines: maxLines} })
}

// layOutPage returns the sections as text. It drops entries until the text fits into maxLines, but
// keeps one in each section. With -o wide, it drops nothing.
func layOutPage(s display.Style, sections []pageSection, maxLines int) string {
	sections = slices.DeleteFunc(sections, func(x pageSection) bool { return x.title != "" && len(x.entries) == 0 })
	for !s.Wide && pageHeight(s, sections) > maxLines {
		lowest := -1
		for i, x := range sections {
			if len(x.entries) > 1 && (lowest < 0 || x.priority < sections[lowest].priority) {
				lowest = i
			}
		}
		if lowest < 0 {
			break
		}
		x := &sections[lowest]
		x.entries = x.entries[:len(x.entries)-1]
		x.omitted++
	}
	p := &display.Page{Style: s}
	for _, x := range sections {
		p.BlankLine()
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

// withScreenWidth sets the width at which lines are counted, even if the output is not a terminal.
func withScreenWidth(s display.Style) display.Style {
	s.Width = min(cmp.Or(s.Width, display.MaxWidth), display.MaxWidth)
	return s
}

func pageHeight(s display.Style, sections []pageSection) int {
	n := len(sections) - 1
	for _, x := range sections {
		if x.title != "" {
			n += 1 + strings.Count(x.heading(withScreenWidth(s)), "\n")
		}
		n += min(x.omitted, 1)
		for _, e := range x.entries {
			n += 1 + strings.Count(paragraphText(withScreenWidth(s), e, "  "), "\n")
		}
	}
	return n
}

func paragraphText(s display.Style, e paragraph, indent string) string {
	first := indent + strings.Repeat(" ", e.labelWidth)
	text := display.Clean(e.text)
	hanging := indent + indent
	if !s.Wide {
		// Shorten the text a few characters at a time, until it wraps to at most maxLines.
		room := e.maxLines*withScreenWidth(s).Width - e.labelWidth
		for room > 0 && strings.Count(withScreenWidth(s).Wrap(text, first, hanging), "\n") >= e.maxLines {
			text = display.WithoutMiddle(display.Clean(e.text), room)
			room -= 8
		}
		text = display.WithoutMiddle(text, e.maxLines*withScreenWidth(s).Width) // a long word is not wrapped
	}
	return strings.TrimRight(indent+e.label+strings.TrimPrefix(s.Wrap(text, first, hanging), first), " ")
}
