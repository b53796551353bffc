package explain

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/hazards"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// withFindings completes the sections of a pool's page. A finding that a section has told becomes a tag of that
// section, and the others follow:
//
//	Cause
//	  A PodDisruptionBudget blocks the drain of drained-7d9f4-a.
//	  [warning nodepool/drain-blocked]
//
//	Findings
//	  info  nodepool/leftover-secrets  ...
//
//	Add -o wide to see the evidence and 1 other abnormal condition or Event.
func (l *Line) withFindings(sections []pageSection, s display.Style) []pageSection {
	var entries []paragraph
	suppressed := 0
	for _, f := range lists.Pointers(l.findings) {
		telling := slices.IndexFunc(sections, func(section pageSection) bool { return !section.isEmpty() && l.tells(section.title, f) })
		switch {
		case f.Suppressed != nil:
			suppressed++
		case telling >= 0 && f.Rule == hazards.UndeterminedRule && secretstate.IsOrdinaryRollout(l.candidates):
			entries = append(entries, ordinaryRolloutParagraph(f, s))
		case telling >= 0:
			sections[telling].tags = append(sections[telling].tags, f)
		default:
			entries = append(entries, findingParagraph(*f, findingMessage(f), s))
		}
	}

	hint := preformatted(faintText(s, "Add -o wide to see "+l.whatWideAdds(suppressed)+".", ""))
	return append(sections, newSection(findingsTitle, priorityFindings, entries), pageSection{entries: []paragraph{hint}, isHint: true})
}

// tells reports whether the section with the given title says all that a finding does.
func (l *Line) tells(title string, f *model.Finding) bool {
	needsItsOwnFix := f.Severity == model.Error && len(l.Advice) == 0
	switch {
	case needsItsOwnFix, f.Suppressed != nil:
		return false
	case title == secretsTitle:
		return f.Rule == hazards.UndeterminedRule
	case title == causeTitle && l.Cause != nil:
		return f.Message == l.Cause.Message || l.isAboutCause(f.Rule)
	}
	return false
}

// ordinaryRolloutParagraph shows the finding that the summary line counts. It leaves out the rule's id, which would
// suggest that the fate of the Secrets is unknown.
func ordinaryRolloutParagraph(f *model.Finding, s display.Style) paragraph {
	const gap = "  "
	return paragraph{
		label:      s.Severity(f.Severity) + gap,
		labelWidth: len(f.Severity) + len(gap),
		text:       "Two state names fit this rollout. You do not need to do anything.",
		finding:    f,
	}
}

func findingMessage(f *model.Finding) string {
	if strings.HasPrefix(f.Rule, "config/") { // It is about the user's settings, so it says where they are.
		return display.JoinNonEmpty(": ", document.Place(f.Position), f.Message)
	}
	return f.Message
}

// fixLines returns the fix of an error or warning. A command gets a line of its own, which is never wrapped.
func fixLines(s display.Style, f *model.Finding) []string {
	if f.Fix == nil || f.Severity == model.Info {
		return nil
	}

	const indent, hanging = "    ", "      "
	prose, command := model.CutCommand(f.Fix)
	lines := []string{s.WrapAdvice(s.Cyan("fix:")+" "+display.Clean(prose), indent, hanging)}
	if command != "" {
		lines = append(lines, hanging+display.Clean(command))
	}
	return lines
}

func (l *Line) isAboutCause(rule string) bool {
	if rule == "nodepool/payload-not-generated" { // It can also accompany another cause, such as a blocked drain.
		return l.Failing() && l.Cause != nil && l.Cause.Condition == nodepool.ValidPayload
	}
	return l.Failing() && slices.Contains(rulesAboutCause, rule)
}

// rulesAboutCause are the rules that report the cause of a Stuck or Degraded pool. What would block the
// next rollout may be something else, such as a paused Machine beside a blocked drain.
var rulesAboutCause = []string{
	"rollout/blocked", "rollout/deletion-blocked", "rollout/stalled", "rollout/remediation-loop", "rollout/unhealthy",
	"nodepool/blocked", "nodepool/deletion-blocked", "nodepool/deleting", "nodepool/drain-blocked", "nodepool/machines-stuck",
	"nodepool/inplace-failed", "nodepool/ignition-not-reached",
}

func (l *Line) whatWideAdds(suppressedFindings int) string {
	more := []string{"the evidence"}
	if n := len(l.otherObservations()); n == 1 {
		more = append(more, "1 other abnormal condition or Event")
	} else if n > 1 {
		more = append(more, display.Thousands(n)+" other abnormal conditions or Events")
	}
	if suppressedFindings > 0 {
		more = append(more, display.Count(suppressedFindings, "suppressed finding"))
	}
	if len(l.notEvaluated) > 0 {
		more = append(more, "the skipped checks")
	}

	last := len(more) - 1
	return display.JoinNonEmpty(" and ", strings.Join(more[:last], ", "), more[last])
}

// findingParagraph returns the entry of a finding. If the page is too long, only a quotation in it is cut.
func findingParagraph(f model.Finding, text string, s display.Style) paragraph {
	const gap = "  "
	rule := display.Clean(f.Rule)
	return paragraph{
		label:       s.Severity(f.Severity) + gap + s.Bold(rule) + gap,
		labelWidth:  len(f.Severity) + len(rule) + 2*len(gap),
		text:        text,
		shortLength: quoteLength,
		quote:       quotedPart(text),
		finding:     &f,
	}
}
