package report

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
)

// findingsText tells findings and missing evidence to people; the Text methods of
// commands end with it. Both lists are taken in their order. Suppressed findings are only
// counted, unless the style is wide. It is empty when there is nothing to say.
func findingsText(findings []*checks.Finding, missing []checks.NotEvaluated, style Style) string {
	return groupsText(alike(findings, apart(style, findingGist)), missing, style)
}

func groupsText(groups [][]*checks.Finding, missing []checks.NotEvaluated, style Style) string {
	p := &page{Style: style}
	suppressed := 0
	for _, same := range groups {
		if same[0].Suppressed != nil && !style.Wide {
			suppressed += len(same)
			continue
		}
		p.finding(joinedEntry(same))
	}
	if suppressed > 0 {
		p.gap()
		p.line(style.Faint(fmt.Sprintf("%s suppressed; -o wide shows them", count(suppressed, "finding"))))
	}
	p.missing(missing)
	return p.String()
}

// page collects paragraphs.
type page struct {
	strings.Builder
	Style
}

// gap separates paragraphs.
func (p *page) gap() {
	if p.Len() > 0 {
		p.WriteByte('\n')
	}
}

func (p *page) line(text string) {
	p.WriteString(text)
	p.WriteByte('\n')
}

// labelled writes "  label: text", wrapped; text is cleaned.
func (p *page) labelled(label, text string) {
	if text == "" {
		return
	}
	line := p.Wrap(label+": "+Clean(text), "  ", "    ")
	p.line("  " + p.Cyan(label+":") + strings.TrimPrefix(line, "  "+label+":"))
}

func (p *page) finding(e entry) {
	f := &e.Finding
	p.gap()
	head := p.Severity(f.Severity) + "  " + p.Bold(Clean(f.Rule))
	if len(e.Places) > 0 {
		head += "  " + e.Places.String()
	}
	if at := Place(f.Position); at != "" {
		head += "  " + at
	}
	p.line(head)
	if about := unnamedSubject(f); about != "" {
		p.line(p.Wrap(about, "  ", "  "))
	}
	p.line(p.Wrap(Clean(f.Message), "  ", "  "))
	if p.Wide {
		p.labelled("field", f.Field)
	}
	for i, step := range f.Path {
		p.step(i, step+stepPlace(f, i))
	}
	for _, r := range f.Related[min(len(f.Path), len(f.Related)):] {
		p.labelled("see", relatedText(r))
	}
	if f.Fix != nil {
		p.labelled("fix", f.Fix.Description)
	}
	if f.Suppressed != nil {
		p.labelled("suppressed", suppressedText(f.Suppressed))
	}
	for _, text := range e.Places.named(p.Limit) {
		p.line(p.Wrap(text, "  - ", "    "))
	}
}

// step writes one step of the data flow that proves a finding.
func (p *page) step(i int, text string) {
	if i == 0 {
		p.labelled("flow", text)
		return
	}
	p.line(p.Wrap(Clean(text), "     -> ", "        "))
}

// stepPlace says where a step of the flow stands, as far as the finding's own
// place does not say it.
func stepPlace(f *checks.Finding, i int) string {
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

func (p *page) missing(list []checks.NotEvaluated) { p.notes(notes(list, p.Style)) }

func (p *page) notes(list []note) {
	if len(list) == 0 {
		return
	}
	p.gap()
	p.line(p.Yellow("not evaluated"))
	for _, n := range list {
		head := "  " + p.Bold(Clean(n.ID))
		if about := About(n.Object, "") + n.Places.String(); about != "" {
			head += "  " + about
		}
		p.line(head)
		p.line(p.Wrap(Clean(n.Because), "    ", "    "))
		if n.How != "" {
			p.line(p.Wrap(Clean(n.How), "    -> ", "       "))
		}
		if p.Wide && len(n.Rules) > 0 {
			p.line(p.Wrap(Clean("rules: "+strings.Join(n.Rules, ", ")), "    ", "      "))
		}
		if len(n.Places) > 0 {
			p.line(p.Wrap(strings.Join(n.Places.named(p.Limit), "; "), "    ", "    "))
		}
	}
}

// Place is "file:line:column", cleaned, without the parts that are unknown, and with
// the template that the text came from.
func Place(at checks.Position) string {
	if at.File == "" {
		return ""
	}
	out := Clean(at.File)
	for _, n := range []int{at.Line, at.Column} {
		if n <= 0 {
			break
		}
		out += ":" + strconv.Itoa(n)
	}
	if !strings.HasSuffix(at.File, at.Template) {
		out += " (" + Clean(at.Template) + ")"
	}
	return out
}

// About names an object and a part of it, cleaned: "Cluster default/c1,
// MachineDeployment/md-0".
func About(o *checks.ObjectRef, subject string) string {
	if o == nil {
		return Clean(subject)
	}
	return joined(", ", Clean(o.Kind+" "+qualified(o)), Clean(subject))
}

// unnamedSubject is what a finding is about, or "" if its message begins with that.
func unnamedSubject(f *checks.Finding) string {
	about, message := About(f.Object, f.Subject), Clean(f.Message)
	spellings := []string{about}
	if f.Object == nil { // the subject is KIND/NAME
		spellings = append(spellings, strings.Replace(about, "/", " ", 1), strings.TrimPrefix(about, "File/"))
	}
	for _, name := range spellings {
		if strings.HasPrefix(message, name+" ") || strings.HasPrefix(message, name+": ") {
			return ""
		}
	}
	return about
}

// joined puts what is not empty together.
func joined(separator string, parts ...string) string {
	return strings.Join(lists.Filter(parts, func(s string) bool { return s != "" }), separator)
}

// ObjectName is the name of an object as -o name prints it: kind in lower case,
// group and name.
func ObjectName(o *checks.ObjectRef) string {
	kind := strings.ToLower(o.Kind)
	if group, _, ok := strings.Cut(o.APIVersion, "/"); ok {
		kind += "." + group
	}
	return kind + "/" + o.Name
}

func qualified(o *checks.ObjectRef) string {
	if o.Namespace == "" {
		return o.Name
	}
	return o.Namespace + "/" + o.Name
}

// relatedText is "place: subject (rule): message" with what is known of it.
func relatedText(r checks.Related) string {
	who := r.Subject
	if r.Rule != "" {
		who = strings.TrimSpace(who + " (" + r.Rule + ")")
	}
	return joined(": ", Place(r.Position), who, r.Message)
}

func suppressedText(s *checks.Suppression) string {
	out := "by " + s.By
	if s.Until != "" {
		out += " until " + s.Until
	}
	if s.Reason != "" {
		out += ": " + s.Reason
	}
	return out
}

// count is "1 finding", "2 findings".
func count(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return thousands(n) + " " + noun + "s"
}
