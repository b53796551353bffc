package explain

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/said"
)

// causeSection says why a pool is not healthy. Its heading has the root cause in our words, and the entries
// quote the controllers:
//
//	Cause  A PodDisruptionBudget blocks the drain of drained-7d9f4-a.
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
	section := newSection(s, p.causeHeading(), priorityCause, p.causeParagraphs(consequences))
	section.leadSentence = p.causeSummary()
	return section
}

// causeHeading keeps the word "Cause" for problems, so that edits have the same heading on every page.
func (p poolPage) causeHeading() string {
	if p.isNormalRollout() {
		return "What changed"
	}
	return "Cause"
}

// maxEntriesAfterRootCause keeps the section within the first ten lines of the page.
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
	if p.Cause == nil {
		return ""
	}
	return display.Sentence(p.Cause.Summary)
}

// causeParagraphs returns the entries of the section. Controllers copy a message from one object's condition
// to the next, so each repetition becomes "(see above)".
func (p poolPage) causeParagraphs(consequences []pool.Cause) []paragraph {
	if p.isNormalRollout() { // Nothing has failed, so the user's edits are the cause.
		return quotingParagraphs(p.edits...)
	}

	var out []paragraph
	shown := said.New()
	if p.Cause != nil {
		out = append(out, p.causeParagraph("", *p.Cause, quoteLength, shown))
		recordQuotation(shown, *p.Cause)
	}
	for _, c := range consequences {
		if c.Reason != health.SpecChanged { // The section "What changed" has the edits.
			out = append(out, p.causeParagraph("so ", c, minorQuoteLength, shown))
			recordQuotation(shown, c)
		}
	}
	for _, c := range p.Also {
		out = append(out, p.causeParagraph("also ", c, minorQuoteLength, shown))
		recordQuotation(shown, c)
	}
	return out
}

// causeParagraph returns one entry. If the page is too long, the quoted message of a condition is cut until
// the entry has shortLength. A cause that is no condition is in our own words, so it gets the full length.
func (p poolPage) causeParagraph(prefix string, c pool.Cause, shortLength int, shown *said.Record) paragraph {
	text := prefix + shown.Message(p.causeLine(c))
	if c.Condition == "" {
		return paragraph{text: text, shortLength: quoteLength, quote: quotedPart(text)}
	}
	return paragraph{text: text, shortLength: shortLength, quote: shown.Message(c.Message)}
}

// causeLine returns c.Line, which is c.Text with the name of its object in front. It does not repeat the name
// of the pool itself.
func (p poolPage) causeLine(c pool.Cause) string {
	if c.Object == p.Kind+"/"+p.Name {
		return "the " + p.Kind + ": " + c.Text
	}
	return c.Line
}

// causeLines returns the unabridged section as plain sentences, for HTML and Markdown.
func (p poolPage) causeLines() []string {
	lines := lists.Map(p.causeParagraphs(p.Chain), func(e paragraph) string { return e.text })
	if plain := p.causeSummary(); plain != "" {
		return slices.Insert(lines, 0, plain)
	}
	return lines
}
