package explain

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
)

// namedMachineSections returns a section for each machine that the user named. They leave out what the
// pool's cause says.
func (p poolPage) namedMachineSections() []pageSection {
	var sections []pageSection
	for _, m := range p.machines {
		texts := []string{display.Sentence(m.Summary)}
		if p.isPoolBlockedBy(m) {
			texts[0] += " The pool is waiting for this Machine."
		} else {
			texts = append(texts, p.machineDetails(m)...)
		}

		sections = append(sections, newSection("Machine "+m.Name, priorityHead, quotingParagraphs(texts...)))
	}
	return sections
}

// isPoolBlockedBy reports whether the pool's own cause or wait is what blocks the machine.
func (p poolPage) isPoolBlockedBy(m health.Machine) bool {
	if m.Step == "" {
		return false
	}

	deepest := m.Chain[0]
	if p.Cause != nil && p.Cause.Object == deepest.Subject() {
		return p.Cause.Text == deepest.Text()
	}
	return p.wait.Sentence == m.Step
}

func (p poolPage) machineDetails(m health.Machine) []string {
	if m.Step == "" {
		return nil
	}
	return []string{display.Sentence(m.Step), m.Chain[0].String()}
}

// namedMachineAdvice returns the advice for the named machines that have a problem of their own.
func (p poolPage) namedMachineAdvice() []string {
	var advice []string
	for _, m := range p.machines {
		for _, text := range m.Advice {
			if !p.isPoolBlockedBy(m) && !slices.Contains(p.Advice, text) {
				advice = append(advice, "for Machine "+m.Name+": "+text)
			}
		}
	}
	return advice
}
