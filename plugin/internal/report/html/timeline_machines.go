package html

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
)

// newMachineTimeline draws a bar for each revision of a Cluster API pool, such as a MachineSet, from its
// creation until now. A long history omits the revisions without machines. It returns nil if no time is recorded.
func newMachineTimeline(id string, p *pools.Pool) *timeline {
	isShortHistory := len(p.History) <= maxOpenCards
	var revisions []pools.Revision
	var created []time.Time
	for _, r := range p.History {
		if at, err := time.Parse(time.RFC3339, r.At); err == nil && (r.Replicas > 0 || isShortHistory) {
			revisions = append(revisions, r)
			created = append(created, at)
		}
	}
	if len(revisions) == 0 {
		return nil
	}

	a := newAxis(p.Now(), created)
	chart := &timeline{ID: id, Title: "Machines of " + p.Name + " over time"}
	for i, r := range revisions {
		isUpToDate := i == len(revisions)-1 || p.State == pools.Settled
		name := r.Object + ", " + r.Version + ", " + display.Count(r.Replicas, "machine")
		row := newTimelineRow(i, name, revisionTone(r, isUpToDate))
		row.Description = row.Name + ", created " + relativeTimeText(a.now, created[i])
		row.CreatedX = a.xOf(created[i])

		// A revision without machines is only a mark.
		row.X, row.Width = row.CreatedX, minVisibleWidth
		if r.Replicas > 0 {
			row.Width = max(a.xOf(a.now)-row.X, minVisibleWidth)
		}
		chart.Rows = append(chart.Rows, row)
	}
	chart.addAxis(a)
	return chart
}

func revisionTone(r pools.Revision, isUpToDate bool) string {
	switch {
	case r.Replicas <= 0:
		return toneInactive
	case isUpToDate:
		return toneHealthy
	}
	return toneChanging
}
