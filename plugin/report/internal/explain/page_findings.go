package explain

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/said"
)

// findingSections returns the end of a pool's page:
//
//	Findings
//	  warning  nodepool/drain-blocked  see "Cause" above
//
//	Add -o wide to see the evidence and 1 more abnormal condition or Event.
func (l *Line) findingSections(record *said.Record, s display.Style) []pageSection {
	var entries []paragraph
	suppressed := 0
	for _, f := range l.findings {
		if f.Suppressed != nil {
			suppressed++
			continue
		}
		entries = append(entries, findingParagraph(f, findingMessage(record, f), s))
	}

	footer := pageSection{entries: faintParagraph(s, "Add -o wide to see "+l.whatWideAdds(suppressed)+".")}
	return []pageSection{newSection(s, "Findings", priorityFindings, entries), footer}
}

func findingMessage(record *said.Record, f model.Finding) string {
	if strings.HasPrefix(f.Rule, "config/") { // It is about the user's settings, so it says where they are.
		return display.JoinNonEmpty(": ", document.Place(f.Position), f.Message)
	}
	return record.Message(f.Message)
}

func (l *Line) isAboutCause(rule string) bool {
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
		more = append(more, "1 more abnormal condition or Event")
	} else if n > 1 {
		more = append(more, display.Thousands(n)+" more abnormal conditions or Events")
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

// faintParagraph paints a text line by line, because terminals end colours at line breaks.
func faintParagraph(s display.Style, text string) []paragraph {
	lines := strings.Split(s.Wrap(text, "", ""), "\n")
	return []paragraph{preformatted(strings.Join(lists.Map(lines, s.Faint), "\n"))}
}
