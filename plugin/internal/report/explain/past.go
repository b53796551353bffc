package explain

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
)

// pastRolloutsText lists the earlier rollouts of each pool, and says what the cluster does not record.
func (d *Explain) pastRolloutsText(style display.Style) string {
	p := &display.Page{Style: style}
	writePool := func(title string, past pools.Past) {
		p.BlankLine()
		p.Line(p.Bold(display.Clean(title)))
		p.WriteString(rolloutTable(past.Rollouts, style))
		for _, gap := range past.Gaps {
			p.Line(p.Wrap(display.Clean(gap), "Not recorded: ", "  "))
		}
	}
	for _, pool := range d.Pools {
		writePool("NodePool "+pool.ID(), pools.PastOfNodePool(pool))
	}
	for _, pool := range d.ClusterPools {
		writePool(pool.Kind+" "+pool.Namespace+"/"+pool.Name, pool.Past())
	}
	return p.String()
}

// rolloutTable returns the table of a pool's rollouts. If the terminal is too narrow for their causes,
// each is written below its row.
func rolloutTable(list []pools.Event, style display.Style) string {
	if len(list) == 0 {
		return ""
	}

	const (
		alwaysShown     = 0
		droppedIfNarrow = 1
		withHeaders     = true
	)
	columns := []*display.Column{
		display.ColumnOf("TIME", alwaysShown, list, display.Uncolored(func(e pools.Event) string { return cmp.Or(e.At, notRecorded) })),
		display.ColumnOf("CREATED", alwaysShown, list, display.Uncolored(func(e pools.Event) string { return e.Object })),
		display.ColumnOf("MACHINES", droppedIfNarrow, list, display.Uncolored(func(e pools.Event) string { return display.Thousands(e.Machines) })),
		display.ColumnOf("DURATION", droppedIfNarrow, list, display.Uncolored(rolloutDurationText)),
	}
	withCauses := append(slices.Clone(columns), display.ColumnOf("WHY", alwaysShown, list, display.Uncolored(causesOf)))
	if style.Width == 0 || display.TableWidth(withCauses) <= style.Width {
		return display.FormatTable(withCauses, style, withHeaders)
	}

	rows := slices.Collect(strings.Lines(display.FormatTable(columns, style, withHeaders)))
	var out strings.Builder
	out.WriteString(rows[0])
	for i, e := range list {
		out.WriteString(rows[i+1])
		if len(e.Why) > 0 {
			out.WriteString(style.Wrap(display.Clean(causesOf(e)), "  why: ", "    ") + "\n")
		}
	}
	return out.String()
}

const notRecorded = "not recorded"

func causesOf(e pools.Event) string {
	return cmp.Or(strings.Join(CauseTexts(e.Why), "; "), notRecorded)
}

// rolloutDurationText is how long a rollout took, or what is known of it.
func rolloutDurationText(e pools.Event) string {
	if e.Running {
		return "in progress"
	}
	began, err := time.Parse(time.RFC3339, e.At)
	if err != nil {
		return notRecorded
	}

	if end, err := time.Parse(time.RFC3339, e.Until); err == nil {
		if end.Sub(began) < time.Minute {
			return "under 1 min"
		}
		return display.DurationText(end.Sub(began))
	}

	// Without an end time, use the creation of the newest machine. That says nothing if all were
	// created at once.
	last, err := time.Parse(time.RFC3339, e.LastMachine)
	if err != nil || last.Sub(began) < time.Minute {
		return notRecorded
	}
	return "newest machine after " + display.DurationText(last.Sub(began))
}
