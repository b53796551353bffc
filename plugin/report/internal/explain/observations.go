package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

const observationsTitle = "Other abnormal conditions and Events"

// shownLinks are the controllers' reports that the page quotes above its observations.
func (p poolPage) shownLinks() []string {
	shown := p.quotedCauses()
	if p.wait.Sentence != "" {
		shown = append(shown, p.wait.Report.String())
	}
	for _, m := range p.machines {
		shown = append(shown, p.ownAnswer(m)...)
	}
	return shown
}

// quotedCauses are the lines of the cause, of its chain, and of the failures beside it.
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

// untold leaves out the observations that a shown line has, with their object.
func untold(all []health.Observation, shown []string) []health.Observation {
	return lists.Filter(all, func(o health.Observation) bool {
		return !slices.ContainsFunc(shown, func(line string) bool {
			return strings.HasPrefix(line, o.Object.Kind+" ") && strings.Contains(line, o.Text())
		})
	})
}

// otherObservations are those that do not lead the page.
func (l *Line) otherObservations() []health.Observation {
	page, _ := l.page()
	return untold(l.Observations, page.shownLinks())
}

// observationsText lists observations under a title, each behind its age. It is "" without any.
func observationsText(title string, all []health.Observation, told quotes, now time.Time, style display.Style) string {
	if len(all) == 0 {
		return ""
	}

	page := &display.Page{Style: style}
	page.Heading(display.Clean(title))
	for _, o := range all {
		first := fmt.Sprintf("  %-6s  ", cmp.Or(age(o.At, now), "-"))
		page.Line(page.Wrap(display.Clean(told.omit(o.String())), first, strings.Repeat(" ", len(first))))
	}
	return "\n" + page.String()
}

// fleetObservations follows a wide table. Its cause column has one line of each pool.
func (d *Explain) fleetObservations(style display.Style) string {
	var text strings.Builder
	for _, l := range d.lines() {
		title := "Abnormal conditions and Events of " + display.Joined(" in ", l.ID.String(), l.Context)
		text.WriteString(observationsText(title, l.Observations, nil, l.now, style))
	}
	return text.String()
}

func (d *Explain) strayObservations(style display.Style) string {
	return observationsText("Abnormal conditions and Events outside the pools", d.Others, nil, d.At, style)
}
