package explain

import (
	"cmp"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// past tells the rollouts of each pool, one a line, and what is not recorded.
func (d *Explain) past(style display.Style) string {
	p := &display.Page{Style: style}
	tell := func(title string, past pools.Past) {
		p.Gap()
		p.Line(p.Bold(display.Clean(title)))
		p.WriteString(events(past.Rollouts, style))
		for _, gap := range past.Gaps {
			p.Line(p.Wrap(display.Clean(gap), "Not recorded: ", "  "))
		}
	}
	for _, pool := range d.Pools {
		tell("NodePool "+pool.ID(), pools.PastOfNodePool(pool))
	}
	for _, pool := range d.ClusterPools {
		tell(pool.Kind+" "+pool.Namespace+"/"+pool.Name, pool.Past())
	}
	return p.String()
}

func events(list []pools.Event, style display.Style) string {
	if len(list) == 0 {
		return ""
	}
	return display.Aligned([]*display.Column{
		display.ColumnOf("TIME", 0, list, display.Plainly(func(e pools.Event) string { return cmp.Or(e.At, "not recorded") })),
		display.ColumnOf("CREATED", 0, list, display.Plainly(func(e pools.Event) string { return e.Object })),
		display.ColumnOf("MACHINES", 0, list, display.Plainly(func(e pools.Event) string { return display.Thousands(e.Machines) })),
		display.ColumnOf("DURATION", 0, list, display.Plainly(duration)),
		display.ColumnOf("WHY", 0, list, display.Plainly(func(e pools.Event) string { return cmp.Or(strings.Join(CauseTexts(e.Why), "; "), "not recorded") })),
	}, style, true)
}

// duration is how long a rollout took, or what is known of it.
func duration(e pools.Event) string {
	began, err := time.Parse(time.RFC3339, e.At)
	if e.Running {
		return "in progress"
	}
	if end, errEnd := time.Parse(time.RFC3339, e.Until); err == nil && errEnd == nil {
		return display.DurationText(end.Sub(began))
	}
	if last, errLast := time.Parse(time.RFC3339, e.LastMachine); err == nil && errLast == nil {
		return "newest machine after " + display.DurationText(last.Sub(began))
	}
	return "not recorded"
}
