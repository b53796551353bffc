package explain

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

const (
	adviceTitle     = "What to do"
	moreAdviceTitle = "What else to do"
)

// rootCauseLines is how far down the page the first step may push the end of the root cause.
const rootCauseLines = 10

// leadsWithStep reports whether there is room for the first step above the cause. The answer does not depend on
// the terminal's width. If the user named a machine, the section about that machine comes first.
func (p poolPage) leadsWithStep() bool {
	if len(p.Advice) == 0 || p.manifest != nil || len(p.machines) > 0 {
		return false
	}
	var plain display.Style
	rootCause := p.causeSection(plain)
	rootCause.entries = rootCause.entries[:min(1, len(rootCause.entries))]
	return pageHeight(plain, []pageSection{p.head(plain), p.firstStep(plain), rootCause}) <= rootCauseLines
}

func (p poolPage) firstStep(s display.Style) pageSection {
	section := newSection(s, adviceTitle, priorityAdvice, plainParagraphs(p.whatToDo()[0]))
	section.joinsPrevious = true
	return section
}

// terminalSections moves the first step right below the head. Further advice stays below the cause, which it
// would otherwise push out of the first ten lines.
func (p poolPage) terminalSections(s display.Style) []pageSection {
	sections := p.sections(s)
	if !p.leadsWithStep() {
		return sections
	}
	i := slices.IndexFunc(sections, func(section pageSection) bool { return section.title == s.Cyan(adviceTitle) })
	sections[i] = newSection(s, moreAdviceTitle, priorityAdvice, sections[i].entries[1:])
	return slices.Insert(sections, 1, p.firstStep(s))
}

// titleOfAdvice says which of terminalSections has the advice with the given index.
func (p poolPage) titleOfAdvice(index int) string {
	if index > 0 && p.leadsWithStep() {
		return moreAdviceTitle
	}
	return adviceTitle
}
