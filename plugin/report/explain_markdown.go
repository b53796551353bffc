package report

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
)

// explain tells of every pool that is not Healthy: its cause, and what comes next.
func (m *markdown) explain(d *Explain) {
	if d.Count() == 0 {
		return
	}
	m.printf("**%s**\n\n", escapeMarkdown(d.healths()))
	var rows strings.Builder
	unwell := slices.DeleteFunc(views(d), func(l view) bool { return l.Health == health.Healthy })
	for _, l := range unwell[:min(len(unwell), manyPools)] {
		why, next := l.Tale()
		for _, cell := range []string{l.Kind + " " + l.Namespace + "/" + l.Name, string(l.Health), l.Status.State + " (" + l.Rollout + ")"} {
			rows.WriteString("| " + escapeMarkdown(cell) + " ")
		}
		rows.WriteString("| " + markdownLines(why) + " | " + markdownLines(next) + " |\n")
	}
	if more := len(unwell) - manyPools; more > 0 {
		rows.WriteString("| and " + thousands(more) + " more | | | | |\n")
	}
	if rows.Len() > 0 {
		m.printf("| Pool | Health | State | Cause | Next |\n|---|---|---|---|---|\n%s\n", rows.String())
	}
}

// tale is why a pool has its health, and what comes next.
func (l *line) tale() (why, next []string) {
	p, known := l.page()
	switch {
	case !known:
		return l.why, l.next
	case p.manifest != nil:
		return append([]string{p.summary()}, p.manifest.spec()...), nil
	}
	why = slices.Concat([]string{p.summary()}, p.causeLines(), p.otherEdits(), p.Notes)
	return why, append(lists.Map(p.Advice, sentence), p.whatNext()...)
}

func (p poolPage) causeLines() []string {
	return lists.Map(p.cause(), func(e paragraph) string { return e.text })
}

func markdownLines(lines []string) string {
	return strings.Join(lists.Map(lines, escapeMarkdown), "<br>")
}
