package explain

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// causeSection says why a pool is not healthy. It begins with the root cause in our words, and then quotes the
// controllers:
//
//	Cause
//	  A PodDisruptionBudget blocks the drain of drained-7d9f4-a.
//	  Machine drained-7d9f4-a: Deleting is True (DrainingNode): Drain not completed
//	    yet: cannot evict pod shop/cart-0: violates PodDisruptionBudget cart
//
// p.Cause is that root cause. p.Chain has its consequences, from the failing object up to the pool, which
// follow as "so ...". p.Also has unrelated failures, which follow as "also ...".
func (p poolPage) causeSection(s display.Style) pageSection {
	consequences := p.Chain
	if !s.Wide {
		consequences = shortenChain(p.Chain, maxEntriesAfterRootCause-len(p.Also))
	}
	section := newSection(causeTitle, priorityCause, p.causeParagraphs(consequences))
	section.leadSentence = p.causeSummary()
	return section
}

// maxEntriesAfterRootCause keeps a long chain from burying the root cause.
const maxEntriesAfterRootCause = 2

// shortenChain drops conditions without a message while the chain is longer than wanted. It begins at the
// pool's end, and always keeps the direct consequence of the root cause.
func shortenChain(chain []pool.Cause, wanted int) []pool.Cause {
	chain = slices.Clone(chain)
	for i := len(chain) - 1; i > 0 && len(chain) > wanted; i-- {
		if lacksMessage(&chain[i]) {
			chain = slices.Delete(chain, i, i+1)
		}
	}
	return chain
}

// causeSummary returns this program's wording of the cause, as opposed to the controller's, or "".
func (p poolPage) causeSummary() string {
	if !p.hasCause() {
		return ""
	}
	return display.Sentence(p.Cause.Summary)
}

// hasCause is false in a normal rollout. Nothing has failed there, and "What changed" has the user's edits.
func (p poolPage) hasCause() bool { return p.Cause != nil && p.Reason() != health.SpecChanged }

// causeParagraphs returns the entries of the section.
func (p poolPage) causeParagraphs(consequences []pool.Cause) []paragraph {
	if !p.hasCause() {
		return nil
	}

	out := []paragraph{p.causeParagraph("", *p.Cause, quoteLength, nil)}
	shown := quotations{p.Cause.Message}
	for _, c := range consequences {
		if c.Reason != health.SpecChanged { // The section "What changed" has the edits.
			out = append(out, p.causeParagraph("so ", c, minorQuoteLength, shown))
			shown = append(shown, c.Message)
		}
	}
	for _, c := range p.Also {
		out = append(out, p.causeParagraph("also ", c, minorQuoteLength, shown))
		shown = append(shown, c.Message)
	}
	return out
}

// causeParagraph returns one entry. If the page is too long, the quoted message of a condition is cut until
// the entry has shortLength. A cause that is no condition is in our own words, so it gets the full length.
func (p poolPage) causeParagraph(prefix string, c pool.Cause, shortLength int, shown quotations) paragraph {
	text := prefix + p.causeLine(c)
	if c.Condition == "" {
		return paragraph{text: text, shortLength: quoteLength, quote: quotedPart(text)}
	}
	return paragraph{text: shown.omitFrom(text), shortLength: shortLength, quote: c.Message}
}

// causeLine returns c.Line, which is c.Text with the name of its object in front. It does not repeat the name
// of the pool itself.
func (p poolPage) causeLine(c pool.Cause) string {
	if c.Object == p.Kind+"/"+p.Name {
		return "the " + p.Kind + ": " + c.Text
	}
	return c.Line
}

// causeLines returns the unabridged section as plain sentences, for HTML and for a table in Markdown.
func (p poolPage) causeLines() []string {
	lines := lists.Map(p.causeParagraphs(p.Chain), func(e paragraph) string { return e.text })
	if plain := p.causeSummary(); plain != "" {
		return slices.Insert(lines, 0, plain)
	}
	return lines
}
