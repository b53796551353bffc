package report

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
)

// atRest are the states in which nothing happens to nodes.
var atRest = map[nodepool.State]bool{nodepool.Steady: true, nodepool.Settled: true}

// describe tells of every pool that is not at rest: its state, why, and what comes
// next, as its page does.
func (d *Explain) describe(m *markdown) {
	if d.Count() == 0 {
		return
	}
	m.printf("**%s**\n\n", escapeMarkdown(d.states()))
	var rows strings.Builder
	moving := slices.DeleteFunc(d.lines(), func(l *line) bool { return atRest[l.State] })
	for _, l := range moving[:min(len(moving), manyPools)] {
		why, next := l.tale()
		for _, cell := range []string{l.Kind + " " + l.Namespace + "/" + l.Name, string(l.State) + " (" + l.Rollout + ")"} {
			rows.WriteString("| " + escapeMarkdown(cell) + " ")
		}
		rows.WriteString("| " + markdownLines(why) + " | " + markdownLines(next) + " |\n")
	}
	if more := len(moving) - manyPools; more > 0 {
		rows.WriteString("| and " + thousands(more) + " more | | | |\n")
	}
	if rows.Len() > 0 {
		m.printf("| Pool | State | Why | What happens next |\n|---|---|---|---|\n%s\n", rows.String())
	}
}

// tale is why a pool is in its state and what happens next.
func (l *line) tale() (why, next []string) {
	switch {
	case l.own != nil:
		why = append([]string{l.own.Headline()}, causeTexts(l.own.Why)...)
		for _, b := range l.own.BlockedBy {
			why = append(why, blockText(b))
		}
		return why, l.own.Next
	case l.pool != nil:
		return append([]string{l.pool.Headline()}, nodePoolCauses(l.pool)...), l.pool.Next
	}
	return l.why, l.next
}

func markdownLines(lines []string) string {
	return strings.Join(lists.Map(lines, escapeMarkdown), "<br>")
}
