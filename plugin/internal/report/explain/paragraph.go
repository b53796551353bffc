package explain

import (
	"regexp"
	"strings"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// paragraph is an entry on the page of a pool: an optional label, followed by text that is wrapped.
//
// The text often quotes a controller, and a cloud provider's error can fill several screens. If the page is
// too long, the middle of the quotation is cut, while our explanation and advice around it stay whole.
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
	// finding is set for an entry of the section "Findings".
	finding *model.Finding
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

// preformatted makes an entry that is printed as it is, with its colors and alignment.
func preformatted(line string) paragraph { return paragraph{label: line} }

// quotedPart returns the message that one of the plugin's sentences has in quotation marks. It returns
// "" if the rest is so long that it must hold a message or value too.
func quotedPart(text string) string {
	first, last := strings.Index(text, `"`), strings.LastIndex(text, `"`)
	if first == last || len(text)-(last-first) > 2*quoteLength {
		return ""
	}
	return text[first+1 : last]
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

// paragraphText wraps the text as if blanks stood in front of it, and then puts the label in their place.
// Wrap would otherwise collapse the spaces in the label.
func paragraphText(s display.Style, e paragraph, indent string) string {
	first := indent + strings.Repeat(" ", e.labelWidth)
	wrapped := s.WrapAdvice(display.Clean(e.text), first, indent+indent)
	return strings.TrimRight(indent+e.label+strings.TrimPrefix(wrapped, first), " ")
}
