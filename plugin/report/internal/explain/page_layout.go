package explain

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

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

func (x *pageSection) heading(s display.Style) string {
	if x.leadSentence == "" {
		return x.title
	}

	indent := strings.Repeat(" ", x.titleWidth+2)
	return x.title + "  " + strings.TrimPrefix(s.Wrap(display.Clean(x.leadSentence), indent, indent), indent)
}

func (x *pageSection) indent() string {
	if x.title == "" {
		return ""
	}
	return "  "
}

// paragraph is an entry of a section.
type paragraph struct {
	// label may contain color codes, so labelWidth gives its width on the screen.
	label      string
	labelWidth int
	text       string
	// shortLength is the number of characters to which the text may be cut if the page is too long. It is
	// zero for a text that quotes nothing, because the plugin's own sentences are never cut.
	shortLength int
	// quote is the controller's message within text, if that is known. Only this part is then cut.
	quote string
}

// shortText returns the text cut to about shortLength.
func (e paragraph) shortText() string {
	// Secrets are masked first, because a part of one would not be recognized.
	text, quote := display.Clean(e.text), display.Clean(e.quote)
	before, after, found := strings.Cut(text, quote)
	if quote == "" || !found {
		return display.WithoutMiddle(text, e.shortLength)
	}
	room := max(e.shortLength-utf8.RuneCountInString(before+after), minQuoteLength)
	return before + display.WithoutMiddle(quote, room) + after
}

// separatorLine matches the rows of dashes in an error of the Azure SDK. Each would fill a line of the
// page, and push the error code further down.
var separatorLine = regexp.MustCompile(`-{20,}`)

func (e paragraph) withShortSeparators() paragraph {
	if !separatorLine.MatchString(e.text) {
		return e
	}
	e.text = separatorLine.ReplaceAllString(display.Clean(e.text), "--")
	e.quote = separatorLine.ReplaceAllString(display.Clean(e.quote), "--")
	return e
}

// A controller's message can fill several screens. These are the lengths to which its paragraph is cut.
const (
	// quoteLength leaves whole what the plugin writes before and after the message.
	quoteLength = 600
	// minorQuoteLength is for a condition that is not the root cause.
	minorQuoteLength = 240
	// minQuoteLength is what remains of a message, however long the plugin's words around it are.
	minQuoteLength = 120
)

// plainParagraphs makes entries of the plugin's own sentences.
func plainParagraphs(texts ...string) []paragraph {
	return lists.Map(texts, func(text string) paragraph { return paragraph{text: text} })
}

// quotingParagraphs makes entries of texts that may quote a message or value of any length.
func quotingParagraphs(texts ...string) []paragraph {
	return lists.Map(texts, func(text string) paragraph { return paragraph{text: text, shortLength: quoteLength} })
}

// quotedPart returns the message that one of the plugin's sentences has in quotation marks. It returns
// "" if the rest is so long that it must hold a message or value too.
func quotedPart(text string) string {
	first, last := strings.Index(text, `"`), strings.LastIndex(text, `"`)
	if first == last || len(text)-(last-first) > 2*quoteLength {
		return ""
	}
	return text[first+1 : last]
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

	for _, x := range byPriority {
		x.keepFirst(pageLines) // more can never fit, and measuring them is slow
		for i, e := range slices.Backward(x.entries) {
			if e.shortLength > 0 && tooLong() {
				x.entries[i].text = e.shortText()
			}
		}
	}

	// Entries are dropped in rounds, so that one long list does not empty all sections of lower priority.
	for _, minEntries := range []int{6, 3, 1} {
		for _, x := range byPriority {
			for len(x.entries) > minEntries && tooLong() {
				x.keepFirst(len(x.entries) - 1)
			}
		}
	}
}

func (x *pageSection) keepFirst(n int) {
	if n < len(x.entries) {
		x.omitted += len(x.entries) - n
		x.entries = x.entries[:n]
	}
}

// layOutPage returns the sections as text. With -o wide, it shortens nothing.
func layOutPage(s display.Style, sections []pageSection) string {
	sections = slices.DeleteFunc(sections, func(x pageSection) bool { return x.title != "" && len(x.entries) == 0 })
	if !s.Wide {
		for i, x := range sections {
			sections[i].entries = lists.Map(x.entries, paragraph.withShortSeparators)
		}
		fitToPage(s, sections)
	}

	p := &display.Page{Style: s}
	for _, x := range sections {
		p.BlankLine()
		indent := x.indent()
		if x.title != "" {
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

// pageHeight counts the lines that the sections take on a screen, which also breaks a word that is wider
// than itself.
func pageHeight(s display.Style, sections []pageSection) int {
	s = withScreenWidth(s)
	n := len(sections) - 1
	for _, x := range sections {
		if x.title != "" {
			n += 1 + strings.Count(x.heading(s), "\n")
		}
		n += min(x.omitted, 1)
		for _, e := range x.entries {
			wrapped := 1 + strings.Count(paragraphText(s, e, x.indent()), "\n")
			n += max(wrapped, utf8.RuneCountInString(e.text)/s.Width)
		}
	}
	return n
}

func paragraphText(s display.Style, e paragraph, indent string) string {
	first := indent + strings.Repeat(" ", e.labelWidth)
	wrapped := s.Wrap(display.Clean(e.text), first, indent+indent)
	return strings.TrimRight(indent+e.label+strings.TrimPrefix(wrapped, first), " ")
}
