package ci

import (
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/explain"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/merge"
)

// Markdown writes a section for a pull request or a job summary.
func Markdown(w io.Writer, doc document.Document, c document.Context) error {
	open := lists.Filter(doc.Findings(), func(f *model.Finding) bool { return f.Suppressed == nil })
	suppressed := lists.Filter(doc.Findings(), func(f *model.Finding) bool { return f.Suppressed != nil })
	m := &markdown{Context: c}
	m.printf("### rollout-pin %s\n\n", escapeMarkdown(doc.Command()))
	if d, ok := doc.(*check.Check); ok {
		m.check(d)
		_, err := io.WriteString(w, m.String())
		return err
	}
	switch d := doc.(type) {
	case *explain.Explain:
		m.explain(d)
	case *merge.Joined:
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
	document.Context
}

func (m *markdown) printf(format string, args ...any) { fmt.Fprintf(m, format, args...) }

func (m *markdown) count(open []*model.Finding) {
	errors, warnings, infos := model.Count(document.Values(open))
	if len(open) == 0 {
		m.printf("No findings.\n")
		return
	}
	m.printf("%s, %s, %s\n", display.Count(errors, "error"), display.Count(warnings, "warning"), display.Count(infos, "info"))
}

func (m *markdown) table(open []*model.Finding) {
	if len(open) == 0 {
		return
	}
	m.printf("\n| Severity | Rule | Where | Finding |\n|---|---|---|---|\n")
	for _, e := range document.Entries(open, m.Style) {
		m.printf("| %s | %s | %s | %s |\n", markdownSeverity(e.Severity), m.link(e.Rule), m.all(e.Places, e.Object, e.Subject, e.Position), m.what(&e.Finding))
	}
}

func markdownSeverity(s model.Severity) string {
	if s == model.Error {
		return "**error**"
	}
	return escapeMarkdown(string(s))
}

// link points at the page of a rule that this version knows.
func (m *markdown) link(id string) string {
	if _, ok := document.RuleOf(m.Context, id); !ok {
		return escapeMarkdown(id)
	}
	return "[" + escapeMarkdown(id) + "](" + RuleURL(id) + ")"
}

// all names one place, or the first of many.
func (m *markdown) all(many document.Places, o *model.ObjectRef, subject string, at model.Position) string {
	if len(many) == 0 {
		return m.where(o, subject, at)
	}
	for i := range many {
		many[i].File = document.Relative(m.Context, many[i].File)
	}
	return "**" + escapeMarkdown(many.String()) + "**<br>" + markdownLines(many.Named(m.Style.Limit))
}

func (m *markdown) where(o *model.ObjectRef, subject string, at model.Position) string {
	at.File = document.Relative(m.Context, at.File)
	return display.Joined("<br>", escapeMarkdown(document.Place(at)), escapeMarkdown(document.About(o, "")), escapeMarkdown(subject))
}

func (m *markdown) what(f *model.Finding) string {
	out := escapeMarkdown(f.Message)
	if len(f.Path) > 0 {
		out += "<br>Flow: " + escapeMarkdown(strings.Join(f.Path, " → "))
	}
	if f.Fix != nil && f.Fix.Description != "" {
		out += "<br>**Fix:** " + escapeMarkdown(f.Fix.Description)
	}
	return out
}

func (m *markdown) missing(list []model.NotEvaluated) {
	if len(list) == 0 {
		return
	}
	m.printf("\n#### Not evaluated\n\n| Evidence | Where | Why | How to get it |\n|---|---|---|---|\n")
	for _, n := range document.Notes(list, m.Style) {
		m.printf("| %s | %s | %s | %s |\n", escapeMarkdown(n.ID), m.all(n.Places, n.Object, "", model.Position{}), escapeMarkdown(n.Because), escapeMarkdown(n.How))
	}
}

func (m *markdown) suppressed(list []*model.Finding) {
	if len(list) == 0 {
		return
	}
	m.printf("\n<details><summary>%s suppressed</summary>\n\n| Rule | Where | Finding | Suppressed |\n|---|---|---|---|\n", display.Count(len(list), "finding"))
	for _, f := range list {
		m.printf("| %s | %s | %s | %s |\n", m.link(f.Rule), m.where(f.Object, f.Subject, f.Position), escapeMarkdown(f.Message), escapeMarkdown(document.SuppressedText(f.Suppressed)))
	}
	m.printf("\n</details>\n")
}

// explain tells of every pool that is not Healthy: its cause, and what comes next.
func (m *markdown) explain(d *explain.Explain) {
	if d.Count() == 0 {
		return
	}
	m.printf("**%s**\n\n", escapeMarkdown(explain.Healths(d)))
	var rows strings.Builder
	unwell := slices.DeleteFunc(explain.Views(d), func(l explain.View) bool { return l.Health == health.Healthy })
	for _, l := range unwell[:min(len(unwell), explain.ManyPools)] {
		why, next := l.Tale()
		for _, cell := range []string{l.Kind + " " + l.Namespace + "/" + l.Name, string(l.Health), l.State + " (" + l.Rollout + ")"} {
			rows.WriteString("| " + escapeMarkdown(cell) + " ")
		}
		rows.WriteString("| " + markdownLines(why) + " | " + markdownLines(next) + " |\n")
	}
	if more := len(unwell) - explain.ManyPools; more > 0 {
		rows.WriteString("| and " + display.Thousands(more) + " more | | | | |\n")
	}
	if rows.Len() > 0 {
		m.printf("| Pool | Health | State | Cause | Next |\n|---|---|---|---|---|\n%s\n", rows.String())
	}
}

func markdownLines(lines []string) string {
	return strings.Join(lists.Map(lines, escapeMarkdown), "<br>")
}

// markdownEscapes makes text literal in GitHub Flavored Markdown and its tables.
var markdownEscapes = strings.NewReplacer(
	`\`, `\\`, "`", "\\`", `*`, `\*`, `_`, `\_`, `[`, `\[`, `]`, `\]`, `~`, `\~`, `|`, `\|`, `$`, `\$`,
	`<`, `&lt;`, `>`, `&gt;`, `&`, `&amp;`, `@`, `&#64;`, `#`, `&#35;`,
)

// autolink is a word with a mention, an issue reference or a URL. GitHub looks for
// these after it has decoded entities, so only a code span keeps them plain text.
var autolink = regexp.MustCompile(`[\w./:@#%?=+-]*(?:@\w|#\d|://|(?i:www\.|gh-\d))[\w./:@#%?=+-]*`)

// quotedCode matches a command or a name in backticks, such as our messages have. It stands apart
// from its neighbours, and holds nothing that could end a table cell or begin a tag.
var quotedCode = regexp.MustCompile("(?:^|[ (])(`[\\w ./:=,{}'-]+`)[.,:;)]?(?: |$)")

// escapeMarkdown keeps text plain, except that quoted code is shown as code.
func escapeMarkdown(s string) string {
	s = display.Clean(s)

	var out strings.Builder
	for {
		match := quotedCode.FindStringSubmatchIndex(s)
		if match == nil {
			return out.String() + escapePlain(s)
		}
		from, to := match[2], match[3]
		out.WriteString(escapePlain(s[:from]) + s[from:to])
		s = s[to:]
	}
}

func escapePlain(s string) string {
	var out strings.Builder
	end := 0
	for _, span := range autolink.FindAllStringIndex(s, -1) {
		out.WriteString(markdownEscapes.Replace(s[end:span[0]]) + "`" + s[span[0]:span[1]] + "`")
		end = span[1]
	}
	return out.String() + markdownEscapes.Replace(s[end:])
}
