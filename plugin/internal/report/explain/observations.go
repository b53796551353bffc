package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// observationsText lists abnormal conditions and Events with their ages, or returns "" if there are none.
// -o wide shows these observations, in case the cause that the page names is not the whole story:
//
//	Other abnormal conditions and Events
//	  30m     NodePool drained: UpdatingConfig is True: Updating config in progress. Target config: fef19729
func observationsText(title string, all []health.Observation, now time.Time, style display.Style) string {
	if len(all) == 0 {
		return ""
	}

	page := &display.Page{Style: style}
	page.Heading(display.Clean(title))
	for _, o := range all {
		first := fmt.Sprintf("  %-6s  ", cmp.Or(age(o.At, now), "-"))
		page.Line(page.Wrap(display.Clean(o.String()), first, strings.Repeat(" ", len(first))))
	}
	return "\n" + page.String()
}

const observationsTitle = "Other abnormal conditions and Events"

// otherObservations returns the observations that the top of the page does not quote.
func (l *Line) otherObservations() []health.Observation {
	page, _ := l.page()
	quoted := page.quotedLines()
	return lists.Filter(l.Observations, func(o health.Observation) bool {
		// A line speaks for all objects of its kind, as in "Machine a and 2 more".
		return !slices.ContainsFunc(quoted, func(line string) bool {
			return strings.HasPrefix(line, o.Object.Kind+" ") && strings.Contains(line, quotedText(o))
		})
	})
}

// quotedText leaves out the reason of an Event or a failure field, as a cause does.
func quotedText(o health.Observation) string {
	if o.Type != "" { // It is a condition.
		return o.Text()
	}
	return strings.TrimPrefix(o.Text(), o.Reason+": ")
}

// quotedLines returns the conditions and Events that the page quotes in its sections about the cause, about
// what the pool waits for, and about the machines that the user named.
func (p poolPage) quotedLines() []string {
	shown := append(p.quotedCauses(), p.waitDetails()...)
	for _, m := range p.machines {
		shown = append(shown, p.machineDetails(m)...)
	}
	return shown
}

// quotedCauses returns the lines of the cause, of its consequences (Chain), and of other failures
// (Also).
func (p poolPage) quotedCauses() []string {
	if p.Cause == nil {
		return nil
	}

	lines := []string{p.Cause.Line}
	for _, c := range slices.Concat(p.Chain, p.Also) {
		lines = append(lines, c.Line)
	}
	return lines
}

// allPoolObservations lists the observations of each pool, for the text below a wide table.
func (d *Explain) allPoolObservations(style display.Style) string {
	var text strings.Builder
	for _, l := range d.sortedLines() {
		title := "Abnormal conditions and Events of " + display.JoinNonEmpty(" in ", l.ID.String(), l.Context)
		text.WriteString(observationsText(title, l.Observations, l.now, style))
	}
	return text.String()
}

func (d *Explain) observationsOutsidePools(style display.Style) string {
	return observationsText("Abnormal conditions and Events outside the pools", d.Others, d.At, style)
}
