package document

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/said"
)

// FindingsText returns the findings and the "not evaluated" notes as text, in the given order.
// Suppressed findings are only counted, unless the style is wide.
func FindingsText(findings []*model.Finding, notEvaluated []model.NotEvaluated, style display.Style) string {
	return FindingsTextAfter(said.New(), findings, notEvaluated, style)
}

// FindingsTextAfter is FindingsText for a report that has already said something.
func FindingsTextAfter(record *said.Record, findings []*model.Finding, notEvaluated []model.NotEvaluated, style display.Style) string {
	return GroupsText(record, GroupByKey(findings, UnlessWide(style, FindingKey)), notEvaluated, style)
}

// GroupsText is FindingsTextAfter for findings that are grouped already.
func GroupsText(record *said.Record, groups [][]*model.Finding, notEvaluated []model.NotEvaluated, style display.Style) string {
	p := &display.Page{Style: style}
	suppressed := 0
	for _, same := range groups {
		if IsHidden(same[0]) && !style.Wide {
			suppressed += len(same)
			continue
		}
		WriteFinding(p, SayFinding(record, joinedEntry(same)))
	}
	if suppressed > 0 {
		p.BlankLine()
		p.Line(style.Faint(fmt.Sprintf("%s suppressed; -o wide shows them", display.Count(suppressed, "finding"))))
	}
	WriteNotes(p, record, Notes(notEvaluated, style))
	return p.String()
}

// WriteFinding writes the paragraph of a finding:
//
//	error  pool/bootstrap-rolls  modules/pool/main.tf:41:3
//	  aws_autoscaling_group.g
//	  the bootstrap input reaches the launch template and starts an instance refresh
//	  fix: ignore changes of user_data in the refresh
//	  flow: var.node_bootstrap (modules/pool/variables.tf:3)
//	     -> local.user_data (modules/pool/locals.tf:2)
//	     -> aws_launch_template.lt.user_data (line 12)
//	     -> instance refresh
//	  see: aws_autoscaling_group.g (pool/unexpected-roll): has the same cause
//
// If the entry stands for the same finding on several objects, their list follows.
func WriteFinding(p *display.Page, e Entry) {
	f := &e.Finding
	p.BlankLine()
	p.Line(findingHeading(p.Style, e))
	if about := SubjectUnlessInMessage(f); about != "" {
		p.Line(p.Wrap(about, "  ", "  "))
	}
	if f.Message != "" { // The verdict may have said it all.
		p.Line(p.Wrap(Message(f), "  ", "  "))
	}
	if p.Wide {
		p.Labelled("field", f.Field)
	}
	if f.Fix != nil && !model.IsSuppressedBy(f, model.ByApproval) {
		WriteFix(p, f.Fix)
	}

	// Related begins with the position of each step of the flow. The rest are cross-references.
	for i, step := range f.Path {
		writeStep(p, i, step+stepPlace(f, i))
	}
	for _, r := range f.Related[min(len(f.Path), len(f.Related)):] {
		p.Labelled("see", RelatedText(r))
	}

	if f.Suppressed != nil {
		p.Labelled("suppressed", SuppressedText(f.Suppressed))
	}
	for _, text := range e.Places.Named(p.Limit) {
		p.Line(p.Wrap(text, "  - ", "    "))
	}
}

// IsHidden reports whether only -o wide shows a finding. An approved error comes with the change, so its
// reviewers must see it.
func IsHidden(f *model.Finding) bool {
	return f.Suppressed != nil && !model.IsSuppressedBy(f, model.ByApproval)
}

// WriteFix writes advice. A command at its end gets a line of its own, which is never wrapped.
func WriteFix(p *display.Page, fix *model.Fix) {
	prose, command := model.CutCommand(fix)
	p.Labelled("fix", prose)
	if command != "" {
		p.Line("    " + display.Clean(command))
	}
}

// findingHeading returns the severity, rule and position. A position that does not fit gets its own line.
func findingHeading(s display.Style, e Entry) string {
	const gap = "  "
	heading := s.Severity(e.Severity) + gap + s.Bold(display.Clean(e.Rule))
	if len(e.Places) > 0 {
		heading += gap + e.Places.String()
	}

	position := Place(e.Position)
	width := len(e.Severity) + len(e.Rule) + len(position) + 2*len(gap)
	switch {
	case position == "":
		return heading
	case s.Width > 0 && width > s.Width:
		return heading + "\n" + s.Wrap(position, "  ", "  ")
	}
	return heading + gap + position
}

// writeStep writes one step of the data flow that proves a finding.
func writeStep(p *display.Page, i int, text string) {
	if i == 0 {
		p.Labelled("flow", text)
		return
	}
	p.Line(p.Wrap(display.Clean(text), "     -> ", "        "))
}

// stepPlace returns the position of step i of the data flow, without what the finding's own position
// already says.
func stepPlace(f *model.Finding, i int) string {
	if i >= len(f.Related) || f.Related[i].File == "" || f.Related[i].Position == f.Position {
		return ""
	}
	at := f.Related[i].Position
	at.Column = 0
	if at.File == f.File && at.Line > 0 {
		return fmt.Sprintf(" (line %d)", at.Line)
	}
	return " (" + Place(at) + ")"
}

// WriteNotes writes the "not evaluated" section.
func WriteNotes(p *display.Page, record *said.Record, list []Note) {
	if len(list) == 0 {
		return
	}
	p.BlankLine()
	p.Line(p.Yellow("not evaluated"))
	for _, n := range list {
		n = SayNote(record, n)
		head := "  " + p.Bold(n.Label())
		if about := About(n.Object, "") + n.Places.String(); about != "" {
			head += "  " + about
		}
		p.Line(head)
		p.Line(p.Wrap(display.Clean(n.Because), "    ", "    "))
		if n.How != "" {
			p.Line(p.Wrap(display.Clean(n.How), "    -> ", "       "))
		}
		if p.Wide && len(n.Rules) > 0 {
			p.Line(p.Wrap(display.Clean("rules: "+strings.Join(n.Rules, ", ")), "    ", "      "))
		}
		if len(n.Places) > 0 {
			p.Line(p.Wrap(strings.Join(n.Places.Named(p.Limit), "; "), "    ", "    "))
		}
	}
}

// RelatedText returns "place: subject (rule): message", without the unknown parts.
func RelatedText(r model.Related) string {
	who := r.Subject
	if r.Rule != "" {
		who = strings.TrimSpace(who + " (" + r.Rule + ")")
	}
	return display.JoinNonEmpty(": ", Place(r.Position), who, r.Message)
}

// SuppressedText says who accepted a finding, until when and why.
func SuppressedText(s *model.Suppression) string {
	out := "by " + s.By
	if s.Until != "" {
		out += " until " + s.Until
	}
	if s.Reason != "" {
		out += ": " + s.Reason
	}
	return out
}
