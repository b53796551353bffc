package document

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/drain"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// FindingsText returns the findings and the "not evaluated" notes as text, in the given order.
// Suppressed findings are only counted, unless the style is wide.
func FindingsText(findings []*model.Finding, notEvaluated []model.NotEvaluated, style display.Style) string {
	return GroupsText(GroupByKey(findings, UnlessWide(style, FindingKey)), notEvaluated, style)
}

// GroupsText is FindingsText for findings that are grouped already.
func GroupsText(groups [][]*model.Finding, notEvaluated []model.NotEvaluated, style display.Style) string {
	p := &display.Page{Style: style}
	suppressed := 0
	for _, same := range groups {
		if same[0].Suppressed != nil && !style.Wide {
			suppressed += len(same)
			continue
		}
		WriteFinding(p, joinedEntry(same))
	}
	if suppressed > 0 {
		p.BlankLine()
		p.Line(style.Faint(fmt.Sprintf("%s suppressed; -o wide shows them", display.Count(suppressed, "finding"))))
	}
	writeNotEvaluated(p, notEvaluated)
	return p.String()
}

// WriteFinding writes the paragraph of a finding. An entry with Places stands for the same finding on
// several objects. Path is a flow of data, and the first entries of Related are its steps' positions.
func WriteFinding(p *display.Page, e Entry) {
	f := &e.Finding
	p.BlankLine()
	head := p.Severity(f.Severity) + "  " + p.Bold(display.Clean(f.Rule))
	if len(e.Places) > 0 {
		head += "  " + e.Places.String()
	}
	if at := Place(f.Position); at != "" && p.Width > 0 && len(f.Severity)+len(f.Rule)+len(at)+len("    ") > p.Width {
		head += "\n" + p.Wrap(at, "  ", "  ")
	} else if at != "" {
		head += "  " + at
	}
	p.Line(head)
	if about := SubjectUnlessInMessage(f); about != "" {
		p.Line(p.Wrap(about, "  ", "  "))
	}
	p.Line(p.Wrap(Message(f), "  ", "  "))
	if p.Wide {
		p.Labelled("field", f.Field)
	}
	for i, step := range f.Path {
		writeStep(p, i, step+stepPlace(f, i))
	}
	for _, r := range f.Related[min(len(f.Path), len(f.Related)):] {
		p.Labelled("see", RelatedText(r))
	}
	if f.Fix != nil {
		p.Labelled("fix", f.Fix.Description)
	}
	if f.Suppressed != nil {
		p.Labelled("suppressed", SuppressedText(f.Suppressed))
	}
	for _, text := range e.Places.Named(p.Limit) {
		p.Line(p.Wrap(text, "  - ", "    "))
	}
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

func writeNotEvaluated(p *display.Page, list []model.NotEvaluated) {
	WriteNotes(p, Notes(list, p.Style))
}

// WriteNotes writes the "not evaluated" section.
func WriteNotes(p *display.Page, list []Note) {
	if len(list) == 0 {
		return
	}
	p.BlankLine()
	p.Line(p.Yellow("not evaluated"))
	for _, n := range list {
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

// Place returns "file:line:column" for printing, without the unknown parts, and with the template that
// the text came from.
func Place(at model.Position) string {
	if at.File == "" {
		return ""
	}
	out := display.Clean(at.File)
	for _, n := range []int{at.Line, at.Column} {
		if n <= 0 {
			break
		}
		out += ":" + strconv.Itoa(n)
	}
	if !strings.HasSuffix(at.File, at.Template) {
		out += " via " + display.Clean(at.Template)
	}
	return out
}

// About names an object and a part of it, cleaned: "Cluster default/c1, MachineDeployment/md-0".
func About(o *model.ObjectRef, subject string) string {
	if o == nil {
		return display.Clean(subject)
	}
	return display.JoinNonEmpty(", ", display.Clean(o.Kind+" "+Qualified(o)), display.Clean(subject))
}

// Message returns the finding's message for printing. It spells the name of the object as About does.
func Message(f *model.Finding) string {
	return display.Clean(wording.QualifiedMessage(f)) + folderSuffix(f)
}

// SubjectUnlessInMessage names what the finding is about, or returns "" if its message does so.
func SubjectUnlessInMessage(f *model.Finding) string {
	if f.Rule == drain.BlockedRule || f.Rule == drain.AtRiskRule {
		return "" // the message names both the pool and the obstacle
	}

	about := About(f.Object, f.Subject)
	message := Message(f)
	if f.Object != nil {
		namesSubject := f.Subject == "" || wording.Mentions(message, f.Subject)
		if namesSubject && wording.Mentions(message, About(f.Object, "")) {
			return ""
		}
		return about
	}

	// Without an object, the subject may be KIND/NAME.
	for _, name := range []string{about, strings.Replace(about, "/", " ", 1), strings.TrimPrefix(about, "File/")} {
		if strings.HasPrefix(message, name+" ") || strings.HasPrefix(message, name+": ") {
			return ""
		}
	}
	return about
}

// ObjectName is the name of an object as -o name prints it: kind in lower case, group and name.
func ObjectName(o *model.ObjectRef) string {
	kind := strings.ToLower(o.Kind)
	if group, _, ok := strings.Cut(o.APIVersion, "/"); ok {
		kind += "." + group
	}
	return kind + "/" + o.Name
}

// Qualified returns "namespace/name", or the name if there is no namespace.
func Qualified(o *model.ObjectRef) string {
	if o.Namespace == "" {
		return o.Name
	}
	return o.Namespace + "/" + o.Name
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

// WithSubject returns the finding's message, preceded by the name of its object unless the message
// has that name.
func WithSubject(f *model.Finding) string {
	return display.JoinNonEmpty(": ", SubjectUnlessInMessage(f), Message(f))
}

// PlaceSuffix returns " (file:line:column)", or "" if the position is unknown.
func PlaceSuffix(at model.Position) string {
	if text := Place(at); text != "" {
		return " (" + text + ")"
	}
	return ""
}
