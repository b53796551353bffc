package explain

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// machineSections returns a section for each machine that the user named. They leave out what the
// pool's cause says below.
func (p poolPage) machineSections(s display.Style) []pageSection {
	var sections []pageSection
	for _, m := range p.machines {
		texts := []string{display.Sentence(m.Summary)}
		if p.isPoolBlockedBy(m) {
			texts[0] += " The pool is waiting for this Machine."
		} else {
			texts = append(texts, p.machineDetails(m)...)
		}

		title := s.Cyan("Machine " + display.Clean(m.Name))
		sections = append(sections, pageSection{title: title, entries: quotingParagraphs(texts...), priority: priorityHead})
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

	texts := []string{display.Sentence(m.Step), m.Chain[0].String()}
	advice := p.stepsRecord().Uncovered(m.Advice)
	return append(texts, lists.Map(advice, display.Sentence)...)
}
