package report

import (
	"fmt"
	"io"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
)

// writeMarkdown writes a section for a pull request or a job summary.
func writeMarkdown(w io.Writer, doc Document, c Context) error {
	open := lists.Filter(doc.Findings(), func(f *checks.Finding) bool { return f.Suppressed == nil })
	suppressed := lists.Filter(doc.Findings(), func(f *checks.Finding) bool { return f.Suppressed != nil })
	m := &markdown{Context: c}
	m.printf("### rollout-pin %s\n\n", escapeMarkdown(doc.Command()))
	if d, ok := doc.(*Check); ok {
		m.check(d)
		_, err := io.WriteString(w, m.String())
		return err
	}
	switch d := doc.(type) {
	case *Explain:
		m.explain(d)
	case *Joined:
		m.explain(&d.Explain)
	}
	m.count(open)
	m.table(open)
	m.missing(doc.NotEvaluated())
	m.suppressed(suppressed)
	_, err := io.WriteString(w, m.String())
	return err
}

type markdown struct {
	strings.Builder
	Context
}

func (m *markdown) printf(format string, args ...any) { fmt.Fprintf(m, format, args...) }

func (m *markdown) count(open []*checks.Finding) {
	errors, warnings, infos := checks.Count(values(open))
	if len(open) == 0 {
		m.printf("No findings.\n")
		return
	}
	m.printf("%s, %s, %s\n", count(errors, "error"), count(warnings, "warning"), count(infos, "info"))
}

func (m *markdown) table(open []*checks.Finding) {
	if len(open) == 0 {
		return
	}
	m.printf("\n| Severity | Rule | Where | Finding |\n|---|---|---|---|\n")
	for _, e := range entries(open, m.Style) {
		m.printf("| %s | %s | %s | %s |\n", markdownSeverity(e.Severity), m.link(e.Rule), m.all(e.Places, e.Object, e.Subject, e.Position), m.what(&e.Finding))
	}
}

func markdownSeverity(s checks.Severity) string {
	if s == checks.Error {
		return "**error**"
	}
	return escapeMarkdown(string(s))
}

// link points at the page of a rule that this version knows.
func (m *markdown) link(id string) string {
	if _, ok := m.rule(id); !ok {
		return escapeMarkdown(id)
	}
	return "[" + escapeMarkdown(id) + "](" + RuleURL(id) + ")"
}

// all names one place, or the first of many.
func (m *markdown) all(many places, o *checks.ObjectRef, subject string, at checks.Position) string {
	if len(many) == 0 {
		return m.where(o, subject, at)
	}
	for i := range many {
		many[i].File = m.relative(many[i].File)
	}
	return "**" + escapeMarkdown(many.String()) + "**<br>" + markdownLines(many.named(m.Style.Limit))
}

func (m *markdown) where(o *checks.ObjectRef, subject string, at checks.Position) string {
	at.File = m.relative(at.File)
	return joined("<br>", escapeMarkdown(Place(at)), escapeMarkdown(About(o, "")), escapeMarkdown(subject))
}

func (m *markdown) what(f *checks.Finding) string {
	out := escapeMarkdown(f.Message)
	if len(f.Path) > 0 {
		out += "<br>Flow: " + escapeMarkdown(strings.Join(f.Path, " → "))
	}
	if f.Fix != nil && f.Fix.Description != "" {
		out += "<br>**Fix:** " + escapeMarkdown(f.Fix.Description)
	}
	return out
}

func (m *markdown) missing(list []checks.NotEvaluated) {
	if len(list) == 0 {
		return
	}
	m.printf("\n#### Not evaluated\n\n| Evidence | Where | Why | How to get it |\n|---|---|---|---|\n")
	for _, n := range notes(list, m.Style) {
		m.printf("| %s | %s | %s | %s |\n", escapeMarkdown(n.ID), m.all(n.Places, n.Object, "", checks.Position{}), escapeMarkdown(n.Because), escapeMarkdown(n.How))
	}
}

func (m *markdown) suppressed(list []*checks.Finding) {
	if len(list) == 0 {
		return
	}
	m.printf("\n<details><summary>%s suppressed</summary>\n\n| Rule | Where | Finding | Suppressed |\n|---|---|---|---|\n", count(len(list), "finding"))
	for _, f := range list {
		m.printf("| %s | %s | %s | %s |\n", m.link(f.Rule), m.where(f.Object, f.Subject, f.Position), escapeMarkdown(f.Message), escapeMarkdown(suppressedText(f.Suppressed)))
	}
	m.printf("\n</details>\n")
}
