package explain

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/since"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// comparisonText says for each pool what changed since an earlier input.
func comparisonText(c *since.Comparison, style display.Style) string {
	p := &display.Page{Style: style}
	title := "Since the earlier input, which has no timestamps"
	if c.At != "" {
		title = "Since the earlier input, whose latest timestamp is " + c.At
	}
	p.Line(p.Bold(title) + ": " + display.Count(len(c.Changes), "pool") + " changed, " + display.Thousands(c.Unchanged) + " did not")
	for _, change := range c.Changes {
		p.BlankLine()
		p.Line(p.Bold(display.Clean(change.Kind+" "+change.Namespace+"/"+change.Name)) + "  " + stateChangeText(p, change))
		lines := CauseTexts(change.Fields)
		if change.Payload != nil {
			lines = append(lines, "payload "+transitionText(*change.Payload))
		}
		if change.Change == since.Changed {
			lines = append(lines, turnoverLines("machines", change.Machines)...)
		}
		if change.Change == since.Changed && change.Kind == model.NodePoolKind.Kind {
			lines = append(lines, turnoverLines("Secrets", change.Secrets)...)
		}
		for _, text := range lines {
			p.Line(p.Wrap(display.Clean(text), "  ", "    "))
		}
	}
	return p.String()
}

func stateChangeText(p *display.Page, c since.Change) string {
	paint := func(state string) string { return paintState(p.Style, nodepool.State(state))(StateText(state)) }
	switch {
	case c.Change == since.New:
		return "new, " + paint(c.State.To)
	case c.Change == since.Gone:
		return "removed, was " + StateText(c.State.From)
	case c.State.From == c.State.To:
		return "still " + paint(c.State.To)
	}
	return StateText(c.State.From) + " -> " + paint(c.State.To)
}

func transitionText(s since.Step) string {
	return cmp.Or(s.From, "unknown") + " -> " + cmp.Or(s.To, "unknown")
}

// turnoverLines names the objects that are gone and those that are new.
func turnoverLines(noun string, t *since.Turnover) []string {
	var out []string
	if t == nil {
		return []string{noun + ": unknown, because one of the inputs is incomplete"}
	}
	for _, part := range []struct {
		word  string
		names []string
	}{{"gone", t.Gone}, {"new", t.New}} {
		if len(part.names) > 0 {
			out = append(out, noun+" "+part.word+": "+strings.Join(part.names, ", "))
		}
	}
	return out
}

// CauseTexts describes each changed field, with the field manager that wrote it.
func CauseTexts(list []pools.Cause) []string {
	out := make([]string, len(list))
	for i, c := range list {
		out[i] = c.String()
		if c.By != nil {
			out[i] += " (by " + strings.TrimSpace(c.By.Manager+" "+c.By.At)
			if c.AskedBy != nil {
				out[i] += ", requested in the Cluster by " + strings.TrimSpace(c.AskedBy.Manager+" "+c.AskedBy.At)
			}
			out[i] += ")"
		}
		if len(c.Via) > 0 {
			out[i] += "; the contents differ in " + strings.Join(c.Via, ", ")
		}
	}
	return out
}
