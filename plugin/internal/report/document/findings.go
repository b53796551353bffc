package document

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// FindingsText returns the findings and the "not evaluated" notes as text, in the given order.
// Suppressed findings are only counted, unless the style is wide.
func FindingsText(findings []*model.Finding, notEvaluated []model.NotEvaluated, style display.Style) string {
	p := &display.Page{Style: style}
	WriteFindings(p, findings)
	WriteNotes(p, Notes(notEvaluated, style))
	WriteSection(p, "Notes", HiddenText(findings, style))
	return p.String()
}

// WriteFindings writes the blocks of the findings, except those that HiddenText counts.
func WriteFindings(p *display.Page, findings []*model.Finding) {
	for _, b := range Blocks(findings, p.Style) {
		if p.Wide || !IsHidden(b[0]) {
			WriteBlock(p, b, b.Examples(p.Limit))
		}
	}
}

// HiddenText counts the findings that only -o wide shows, or returns "".
func HiddenText(findings []*model.Finding, style display.Style) string {
	hidden := len(lists.Filter(findings, IsHidden))
	if hidden == 0 || style.Wide {
		return ""
	}
	return display.Count(hidden, "finding") + " suppressed; -o wide shows them."
}

// WriteSection writes a heading and the lines that are not empty. Without such lines, it writes nothing.
func WriteSection(p *display.Page, title string, lines ...string) {
	for i, text := range lists.Filter(lines, func(text string) bool { return text != "" }) {
		if i == 0 {
			p.Heading(title)
		}
		p.Line(p.Wrap(display.Clean(text), "  ", "    "))
	}
}

// writeStatement begins a finding that has a block to itself:
//
//	error  pool/bootstrap-rolls  modules/pool/main.tf:41:3
//	  aws_autoscaling_group.g
//	  the bootstrap input reaches the launch template and starts an instance refresh
func writeStatement(p *display.Page, f *model.Finding) {
	p.Line(findingHeading(p.Style, f))
	if about := SubjectUnlessInMessage(f); about != "" {
		p.Line(p.Wrap(about, "  ", "  "))
	}
	if f.Message != "" {
		p.Line(p.Wrap(Message(f), "  ", "  "))
	}
	if p.Wide {
		p.Labelled("field", f.Field)
	}
}

// WriteFinding writes one finding for JUnit. Programs read that format, so its fix stays before the evidence.
func WriteFinding(p *display.Page, f *model.Finding) {
	p.BlankLine()
	writeStatement(p, f)
	Block{f}.writeFix(p)
	writeEvidence(p, f, "  ")
	Block{f}.writeSuppression(p)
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
func findingHeading(s display.Style, f *model.Finding) string {
	const gap = "  "
	heading := s.Severity(f.Severity) + gap + s.Bold(display.Clean(f.Rule))
	position := Place(f.Position)
	width := len(f.Severity) + len(f.Rule) + len(position) + 2*len(gap)
	switch {
	case position == "":
		return heading
	case s.Width > 0 && width > s.Width:
		return heading + "\n" + s.Wrap(position, "  ", "  ")
	}
	return heading + gap + position
}

// writeEvidence writes the data flow that proves a finding, and the other places that it concerns.
func writeEvidence(p *display.Page, f *model.Finding, indent string) {
	for i, step := range f.Path {
		text := display.Clean(step + stepPlace(f, i))
		if i == 0 {
			p.Line(p.Wrap(p.Cyan("flow:")+" "+text, indent, indent+"  "))
		} else {
			p.Line(p.Wrap(text, indent+"   -> ", indent+"      "))
		}
	}
	// Related begins with the position of each step of the flow.
	for _, r := range f.Related[min(len(f.Path), len(f.Related)):] {
		p.Line(p.Wrap(p.Cyan("see:")+" "+display.Clean(RelatedText(r)), indent, indent+"  "))
	}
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

// NotEvaluatedTitle is the heading of the checks that lacked input.
const NotEvaluatedTitle = "Not evaluated"

// WriteNotes writes the "not evaluated" section. An entry begins with its object or else its reason, followed by
// the id that `rules explain` accepts.
func WriteNotes(p *display.Page, list []Note) {
	if len(list) == 0 {
		return
	}
	p.Heading(NotEvaluatedTitle)
	for _, n := range list {
		reason, tag := display.Clean(n.Because), " ["+n.Label()+"]"
		if about := About(n.Object, "") + n.Places.String(); about != "" {
			p.Line(p.Wrap(p.Bold(about)+tag, "  ", "    "))
			p.Line(p.Wrap(reason, "    ", "    "))
		} else {
			p.Line(p.Wrap(reason+tag, "  ", "    "))
		}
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
